"""Stands in for a mesh's sidecar: it accepts every connection, and passes on those at the ports that Services name."""
import contextlib
import socket
import threading

PORTS = (9091, 9092, 9093, 9095, 9404)


def spawn(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


def copy(source, target):
    with contextlib.suppress(OSError):
        while data := source.recv(1 << 16):
            target.sendall(data)
    for it in source, target:
        with contextlib.suppress(OSError):
            it.shutdown(socket.SHUT_RDWR)


def relay(client, target):
    with client, contextlib.suppress(OSError), socket.create_connection(target, 2) as server:
        server.settimeout(None)
        for it in client, server:
            it.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        spawn(copy, server, client)
        copy(client, server)


def serve(own, pod, port, is_named):
    with socket.create_server((own, port)) as listener:
        while True:
            client, _ = listener.accept()
            if is_named:
                spawn(relay, client, (pod, port))
            else:
                client.close()


def start(own, pod, named_ports):
    for port in PORTS:
        spawn(serve, own, pod, port, port in named_ports)
