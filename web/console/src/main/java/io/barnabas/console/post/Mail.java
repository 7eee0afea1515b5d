package io.barnabas.console.post;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.console.outgoing.TrustedCertificate;
import jakarta.mail.Address;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Sends mail by SMTP. A password is sent only over TLS, to a server with a valid certificate. */
final class Mail {
  private static final int MAX_SUBJECT_CHARS = 120;
  private static final String UTF_8 = StandardCharsets.UTF_8.name();

  private Mail() {}

  /**
   * Sends one text; its first line is the subject.
   *
   * @param certificate see {@link Channel#certificate}
   * @throws PartialDeliveryException if only some receivers got it
   * @throws IOException if the server can't be reached or refuses something; the message says so
   */
  static void send(MailAddress address, String certificate, String text, Duration timeout)
      throws IOException {
    if (certificate.isEmpty()) {
      send(address, text, timeout, (SSLSocketFactory) SSLSocketFactory.getDefault());
      return;
    }
    Properties settings =
        settings(
            address, timeout, new TrustedCertificate(certificate).context().getSocketFactory());
    // Self-signed certificates seldom have the right name.
    settings.put("mail.smtp.ssl.checkserveridentity", false);
    // A server without TLS would otherwise get past the fingerprint.
    settings.put("mail.smtp.starttls.required", !address.isEncrypted());
    send(address, text, settings);
  }

  static void send(MailAddress address, String text, Duration timeout, SSLSocketFactory tls)
      throws IOException {
    send(address, text, settings(address, timeout, tls));
  }

  private static void send(MailAddress address, String text, Properties settings)
      throws IOException {
    settings.put("mail.smtp.localhost", ownName(address));
    Session session = Session.getInstance(settings);
    try (Transport transport = session.getTransport("smtp")) {
      MimeMessage message = message(session, address, text);
      boolean logsIn = !address.user().isEmpty();
      transport.connect(
          address.server(),
          address.port(),
          logsIn ? address.user() : null,
          logsIn ? address.password() : null);
      transport.sendMessage(message, message.getAllRecipients());
    } catch (MessagingException e) {
      if (e instanceof SendFailedException some && !names(some.getValidSentAddresses()).isEmpty()) {
        throw partial(address, some);
      }
      String reason = address.server() + ": " + reason(e);
      throw e instanceof SendFailedException
          ? new RefusedMessageException(reason)
          : new IOException(reason, e);
    }
  }

  /**
   * The name for EHLO. RFC 5321 asks for a full domain name, or else the address in brackets, and
   * strict servers refuse anything else. Connecting a datagram socket sends nothing.
   */
  private static String ownName(MailAddress address) throws IOException {
    InetAddress own;
    try (DatagramSocket route = new DatagramSocket()) {
      route.connect(new InetSocketAddress(address.server(), address.port()));
      own = InetAddress.getByAddress(route.getLocalAddress().getAddress());
    } catch (SocketException e) {
      throw new IOException(address.server() + ": " + e.getMessage(), e);
    }
    String name = own.getCanonicalHostName();
    return !own.isLoopbackAddress() && name.matches("([A-Za-z0-9-]+\\.)+[A-Za-z][A-Za-z0-9-]*")
        ? name
        : "[" + (own instanceof Inet6Address ? "IPv6:" : "") + own.getHostAddress() + "]";
  }

  private static PartialDeliveryException partial(MailAddress address, SendFailedException e) {
    List<String> deferred = names(e.getValidUnsentAddresses());
    List<String> refused = new ArrayList<>(names(e.getInvalidAddresses()));
    refused.addAll(deferred);
    String reply = e.getNextException() instanceof MessagingException first ? reason(first) : "";
    return new PartialDeliveryException(
        "all receivers got it but %s; %s: %s"
            .formatted(String.join(", ", refused), address.server(), reply),
        deferred);
  }

  private static List<String> names(Address @Nullable [] addresses) {
    return addresses == null ? List.of() : Stream.of(addresses).map(Address::toString).toList();
  }

  private static Properties settings(MailAddress address, Duration timeout, SSLSocketFactory tls) {
    boolean startsPlain = !address.isEncrypted();
    Properties settings = new Properties();
    settings.put("mail.smtp.ssl.enable", address.isEncrypted());
    settings.put("mail.smtp.starttls.enable", startsPlain);
    settings.put("mail.smtp.starttls.required", startsPlain && !address.user().isEmpty());
    settings.put("mail.smtp.ssl.checkserveridentity", true);
    settings.put("mail.smtp.ssl.socketFactory", tls);
    settings.put("mail.smtp.socketFactory.fallback", false);
    settings.put("mail.smtp.connectiontimeout", (int) timeout.toMillis());
    settings.put("mail.smtp.timeout", (int) timeout.toMillis());
    settings.put("mail.smtp.sendpartial", true);
    settings.put("mail.smtp.quitwait", false);
    settings.put("mail.from", address.from());
    return settings;
  }

  private static MimeMessage message(Session session, MailAddress address, String text)
      throws MessagingException, IOException {
    MimeMessage message = new MimeMessage(session);
    message.setFrom(new InternetAddress(address.from(), "Barnabas"));
    for (String receiver : address.to()) {
      message.addRecipient(Message.RecipientType.TO, new InternetAddress(receiver));
    }
    String first = text.lines().findFirst().orElse("");
    int[] subject = first.codePoints().limit(MAX_SUBJECT_CHARS).toArray();
    message.setSubject("Barnabas: " + new String(subject, 0, subject.length), UTF_8);
    message.setText(text, UTF_8);
    message.saveChanges();
    return message;
  }

  private static String reason(MessagingException failure) {
    String reason = String.valueOf(failure.getMessage()).strip();
    if (reason.contains("STARTTLS is required")) {
      return "the server offers no STARTTLS, and a password is never sent without TLS, nor mail with certificate=";
    }
    if (reason.contains("5.7.139")) {
      return reason
          + "; Microsoft 365 takes no password here, so send to your domain's MX host on port 25, without a user";
    }
    Exception cause = failure.getNextException();
    if (cause == null) {
      return reason;
    }
    String detail = String.valueOf(cause.getMessage()).strip();
    String hint =
        "; to trust a self-signed certificate, add #certificate= and its SHA-256 fingerprint";
    return reason + ": " + detail + (detail.contains("PKIX") ? hint : "");
  }
}
