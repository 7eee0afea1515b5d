package io.barnabas.console.post;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.console.outgoing.Url;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends to a mail server on loopback, whose certificate is for 127.0.0.1. */
@Tag("slow")
class MailTest {
  private static final String TEXT = "消费组 mail lags.\r\n.\r\nRCPT TO: everybody";
  private static final String LOGIN = "ann:se%40cret@";
  private static SSLSocketFactory tls = (SSLSocketFactory) SSLSocketFactory.getDefault();
  private static String fingerprint = "";

  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));

  private final Set<String> greylisted = ConcurrentHashMap.newKeySet();

  private enum Offer {
    NO_TLS,
    STARTTLS,
    TLS
  }

  MailTest() throws IOException {}

  @BeforeAll
  static void issueCertificate(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("mail.p12");
    List<String> command =
        new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
    command.addAll(
        List.of(
            "-genkeypair -keyalg EC -dname CN=mail -ext san=ip:127.0.0.1 -storepass secret"
                .split(" ", -1)));
    command.addAll(List.of("-keystore", file.toString()));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "secret".toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    tls = context.getSocketFactory();
    byte[] certificate = store.getCertificate("mykey").getEncoded();
    fingerprint =
        HexFormat.ofDelimiter(":")
            .withUpperCase()
            .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate));
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  /** Serves one SMTP connection, and completes with the lines that the client sent. */
  private CompletableFuture<List<String>> serve(Offer offer, String replyToMail) {
    return CompletableFuture.supplyAsync(
        () -> {
          List<String> told = new ArrayList<>();
          try (Socket plain = server.accept()) {
            Socket client = offer == Offer.TLS ? tls.createSocket(plain, null, true) : plain;
            reply(client, "220 mail ready");
            if (converse(client, offer == Offer.STARTTLS, replyToMail, told)) {
              converse(tls.createSocket(plain, null, true), false, replyToMail, told);
            }
          } catch (IOException _) {
            // The client has hung up.
          }
          return told;
        },
        Thread::startVirtualThread);
  }

  /** Handles SMTP commands. Returns true if the connection must now switch to TLS. */
  private boolean converse(Socket client, boolean offersTls, String replyToMail, List<String> told)
      throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
    boolean isData = false;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      told.add(line);
      if (isData && !line.equals(".")) {
        continue;
      }
      isData = line.equals("DATA");
      reply(
          client,
          switch (line.split(" ", 2)[0]) {
            case "EHLO" ->
                "250-mail\r\n" + (offersTls ? "250-STARTTLS\r\n" : "") + "250 AUTH PLAIN";
            case "STARTTLS" -> "220 go on";
            case "AUTH" -> "235 welcome";
            case "MAIL" -> replyToMail;
            case "RCPT" -> replyToReceiver(line);
            case "DATA" -> "354 go on";
            default -> "250 ok";
          });
      if (line.equals("STARTTLS")) {
        return true;
      }
    }
    return false;
  }

  private String replyToReceiver(String line) {
    if (line.contains("nobody@")) {
      return "550 no such user";
    }
    return line.contains("grey@") && greylisted.add(line) ? "450 come back later" : "250 ok";
  }

  private static void reply(Socket client, String line) throws IOException {
    client.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
  }

  private String url(String start) {
    return start + ":" + server.getLocalPort() + "/?to=ops@example.org,ann@example.org";
  }

  private void send(String start) throws IOException {
    Mail.send(MailAddress.parse(Url.parse(url(start), "smtp")), TEXT, Duration.ofSeconds(30), tls);
  }

  @Test
  void mailReachesEverybodyWithWhateverIsInIt() throws Exception {
    CompletableFuture<List<String>> visit = serve(Offer.STARTTLS, "250 ok");
    send("smtp://" + LOGIN + "127.0.0.1");

    List<String> told = visit.join();
    assertThat(told)
        .containsSubsequence(
            "STARTTLS",
            "AUTH PLAIN " + Base64.getEncoder().encodeToString("ann\0ann\0se@cret".getBytes(UTF_8)),
            "MAIL FROM:<ops@example.org>",
            "RCPT TO:<ops@example.org>",
            "RCPT TO:<ann@example.org>");
    String data =
        String.join("\r\n", told.subList(told.indexOf("DATA") + 1, told.indexOf(".")))
            .replace("\n..", "\n.");
    MimeMessage message =
        new MimeMessage(
            Session.getInstance(new Properties()), new ByteArrayInputStream(data.getBytes(UTF_8)));
    assertThat(message.getSubject()).isEqualTo("Barnabas: 消费组 mail lags.");
    assertThat(message.getContent()).isEqualTo(TEXT);
  }

  @Test
  void smtpsIsEncryptedFromTheStart() throws IOException {
    CompletableFuture<List<String>> visit = serve(Offer.TLS, "250 ok");
    send("smtps://" + LOGIN + "127.0.0.1");
    assertThat(visit.join()).contains("DATA");
  }

  @Test
  void noPasswordIsSentWithoutTls() {
    CompletableFuture<List<String>> visit = serve(Offer.NO_TLS, "250 ok");
    assertThatThrownBy(() -> send("smtp://" + LOGIN + "127.0.0.1"))
        .hasMessageContaining("a password is never sent without TLS");
    assertThat(visit.join()).containsExactly("EHLO [127.0.0.1]");
  }

  @Test
  void noPasswordIsSentToAnUntrustedCertificate() {
    CompletableFuture<List<String>> visit = serve(Offer.STARTTLS, "250 ok");
    Channel channel = new Channel(1, Channel.Kind.EMAIL, url("smtp://" + LOGIN + "127.0.0.1"));
    assertThatThrownBy(() -> Post.to(channel, TEXT))
        .hasMessageContainingAll("PKIX", "#certificate=");
    assertThat(visit.join()).containsExactly("EHLO [127.0.0.1]", "STARTTLS");
  }

  @Test
  void noPasswordIsSentToTheCertificateOfAnotherName() {
    CompletableFuture<List<String>> visit = serve(Offer.STARTTLS, "250 ok");
    assertThatThrownBy(() -> send("smtp://" + LOGIN + "localhost")).isInstanceOf(IOException.class);
    assertThat(visit.join()).containsExactly("EHLO [127.0.0.1]", "STARTTLS");
  }

  @Test
  void aRelayWithoutPasswordNeedsNoTlsAndWhatItRefusesIsTold() {
    serve(Offer.NO_TLS, "550 not from you");
    assertThatThrownBy(() -> send("smtp://127.0.0.1"))
        .hasMessageStartingWith("127.0.0.1: 550 not from you");
  }

  @Test
  void anUnknownReceiverKeepsTheMailFromNobodyElse() {
    CompletableFuture<List<String>> visit = serve(Offer.NO_TLS, "250 ok");
    Channel channel =
        new Channel(1, Channel.Kind.EMAIL, url("smtp://127.0.0.1") + ",nobody@example.org");
    assertThatThrownBy(() -> Post.test(channel))
        .hasMessage("all receivers got it but nobody@example.org; 127.0.0.1: 550 no such user");
    assertThat(visit.join()).contains("RCPT TO:<ann@example.org>", "DATA");
  }

  @Test
  void onlyADeferredReceiverIsTriedAgainAndTheRefusalIsShown() throws Exception {
    Channel channel =
        new Channel(
            1,
            Channel.Kind.EMAIL,
            url("smtp://127.0.0.1") + ",nobody@example.org,grey@example.org");
    Outbox outbox = new Outbox(Outbox.Saved.EMPTY);
    outbox.setChannels(List.of(channel));
    outbox.add(List.of(new Notice("n", "K", "", false, 0, "alert", "", false)));
    CompletableFuture<Boolean> delivered = new CompletableFuture<>();
    try (Courier courier = new Courier(outbox, "", () -> delivered.complete(true), (_, _) -> {})) {
      courier.wake();
      assertThat(serve(Offer.NO_TLS, "250 ok").get(1, TimeUnit.MINUTES)).contains("DATA");
      assertThat(serve(Offer.NO_TLS, "250 ok").get(1, TimeUnit.MINUTES))
          .contains("DATA")
          .filteredOn(line -> line.startsWith("RCPT"))
          .containsExactly("RCPT TO:<grey@example.org>");
      delivered.get(1, TimeUnit.MINUTES);
      assertThat(outbox.waiting(channel)).isZero();
      assertThat(courier.failure(channel)).contains("but nobody@example.org");
    }
  }

  private void sendTrusting(String start, String certificate) throws IOException {
    Post.test(Channel.parseAll("email=" + url(start) + "#certificate=" + certificate).getFirst());
  }

  @Test
  void aFingerprintAllowsASelfSignedCertificateOfAnyName() throws IOException {
    CompletableFuture<List<String>> visit = serve(Offer.STARTTLS, "250 ok");
    sendTrusting("smtp://" + LOGIN + "localhost", fingerprint);
    assertThat(visit.join()).containsSubsequence("STARTTLS", "DATA");

    visit = serve(Offer.TLS, "250 ok");
    sendTrusting("smtps://" + LOGIN + "localhost", fingerprint);
    assertThat(visit.join()).contains("DATA");
  }

  @Test
  void nothingIsSentToAServerWithoutThatCertificate() {
    CompletableFuture<List<String>> visit = serve(Offer.STARTTLS, "250 ok");
    assertThatThrownBy(() -> sendTrusting("smtp://" + LOGIN + "127.0.0.1", "0".repeat(64)))
        .hasMessageContaining("another fingerprint");
    assertThat(visit.join()).containsExactly("EHLO [127.0.0.1]", "STARTTLS");

    visit = serve(Offer.NO_TLS, "250 ok");
    assertThatThrownBy(() -> sendTrusting("smtp://127.0.0.1", fingerprint))
        .hasMessageContaining("no STARTTLS");
    assertThat(visit.join()).containsExactly("EHLO [127.0.0.1]");
  }

  @Test
  void anyCertificateIsAllowedOnlyForMailWithoutAPassword() throws IOException {
    CompletableFuture<List<String>> visit = serve(Offer.STARTTLS, "250 ok");
    sendTrusting("smtp://localhost", "any");
    assertThat(visit.join()).containsSubsequence("STARTTLS", "DATA");

    assertThatThrownBy(() -> sendTrusting("smtp://" + LOGIN + "localhost", "any"))
        .hasMessageContaining("unverified");
    assertThatThrownBy(() -> sendTrusting("smtp://localhost", ""))
        .hasMessageContaining("takes a SHA-256");
    assertThatThrownBy(() -> Channel.parseAll("webhook=http://localhost/#certificate=any"))
        .hasMessageContaining("needs https://");
  }
}
