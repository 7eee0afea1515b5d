package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The console's forms either do what the user intended or reject the input. */
class FormsTest extends BrowsedBroker {
  @BeforeAll
  void prepare() throws Exception {
    fill("shop.orders", 1, 1);
    logIn("root");
  }

  @Test
  void addingAUserWhoExistsIsRefusedAndOffersToEdit() throws IOException {
    call("POST", "/api/users/dev", "{'role':'DEVELOPER','password':'her own password'}");
    assertThat(call("POST", "/api/users/dev?create=true", "{'role':'GUEST'}"))
        .contains("exists already");
    open("/users");
    browser.click("Add user");
    browser.type("password", "another password");
    browser.type("name", "user:dev ");
    browser.see("The user dev exists already");
    browser.await("//dialog//button[. = 'Save'][@disabled]");
    browser.click("Edit this user");
    browser.submit("Save");
    assertThat(call("GET", "/api/users/dev", "")).contains("DEVELOPER");
    assertThat(call("GET", "/api/audit?rows=1&kind=CHANGED&search=give", ""))
        .contains("DEVELOPER")
        .doesNotContain("password");
  }

  @Test
  void aQuotaTakesUnits() throws Exception {
    open("/quotas");
    browser.click("Add quota");
    browser.type("user", "User:ann");
    browser.type("producer_byte_rate", "10 MB");
    browser.see("not set → 10.0 MB/s");
    browser.submit("Save");
    assertThat(admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get())
        .isEqualTo(
            Map.of(
                new ClientQuotaEntity(Map.of("user", "ann")), Map.of("producer_byte_rate", 1e7)));
  }

  @Test
  void aDenialWithAStarIsAPrefixAndDenies() throws Exception {
    open("/acls");
    browser.click("Create ACL");
    browser.type("principal", "user:alice");
    browser.retype("host", "localhost");
    browser.see("never a host name");
    browser.retype("host", "*");
    browser.type("resourceName", "shop.*");
    browser.choose("permission", "DENY");
    browser.clickOn("//input[@name = 'READ']");
    browser.see("Existing matches: 1 (shop.orders)");
    browser.submit("Create");
    logIn("alice", "READ TOPIC *");
    String read = call("GET", "/api/topics/shop.orders/messages", "");
    logIn("root");
    assertThat(read).contains("lacks the permission READ");
  }

  @Test
  void noTypedCharacterIsDropped() throws IOException {
    open("/topics");
    browser.click("Create topic");
    browser.type("name", "my topic");
    browser.type("partitions", "1k");
    browser.see("“1k” is not a whole number");
    assertThat(browser.run("return document.querySelector('[name=name]').value"))
        .isEqualTo("my topic");
    browser.await("//dialog//button[. = 'Create'][@disabled]");
  }

  @Test
  void aResetThatShortensTheRetentionSaysWhatItDeletes() throws IOException {
    call("POST", "/api/topics/shop.orders/settings", "{'values':{'retention.ms':'-1'}}");
    open("/topics/shop.orders/settings");
    browser.clickOn("//button[@aria-label = 'Edit retention.ms']");
    browser.clickOn("//input[@name = 'reset']");
    browser.see("Records older than 7 d will be deleted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          byteRateOf('１．５ MiB/s')          | 1572864
          byteRateOf('10,000')                | 10000
          byteRateOf('10 Mbps')               | refused
          byteRateOf('10 Mb/s')               | refused
          byteRateOf('1,5 MB')                | refused
          secondsOf('5 min')                  | 300
          secondsOf('90')                     | 90
          wholeOf(' 1,234,567 ')              | 1234567
          wholeOf('1.000')                    | refused
          wholeOf('9007199254740993')         | refused
          principalOf('alice')                | "User:alice"
          principalOf('User:USER： alice ')   | "User:alice"
          principalOf('*')                    | "User:*"
          principalOf('CN=a b, OU=c')         | "User:CN=a b,OU=c"
          principalOf('User:alice User:bob')  | refused
          principalOf('User alice')           | "User:alice"
          principalOf('"User=alice"')         | "User:alice"
          principalOf('cn=alice, ou=x')       | "User:CN=alice,OU=x"
          principalOf('/CN=alice/O=x')        | refused
          patternOf('GROUP', 'ok, slow')      | refused
          patternOf('GROUP', 'bill-[0-9]+')   | refused
          patternOf('GROUP', 'bill-.*')       | refused
          propertiesOf('a=b,\\\\\\n  c')          | {"a":"b,c"}
          propertiesOf('a=b\\\\\\\\.c')       | {"a":"b\\\\.c"}
          principalOf('Usr:alice')            | refused
          principalOf('User:svc-*')           | refused
          principalOf('alice, bob')           | refused
          hostOf('::1')                       | "0:0:0:0:0:0:0:1"
          hostOf('[2001:DB8::0A]')            | "2001:db8:0:0:0:0:0:a"
          hostOf('::ffff:10.0.0.1')           | "10.0.0.1"
          hostOf('/10.0.0.01')                | "10.0.0.1"
          hostOf('10.0.0.0/8')                | "10.0.0.0/8"
          hostOf('10.0.*')                    | refused
          hostOf('10.0.0.1:9092')             | refused
          hostOf('0.0.0.0')                   | refused
          patternOf('TOPIC', '*', true)       | {"name":"*","prefixed":false}
          patternOf('GROUP', 'a b*')          | {"name":"a b","prefixed":true}
          patternOf('GROUP', '*.dlq')         | refused
          patternOf('TOPIC', '.*')            | refused
          patternOf('TOPIC', 'orders,wages')  | refused
          brokersOf('[1, 2，3]')              | [1,2,3]
          brokersOf('1-3')                    | refused
          """)
  void aTextGetsItsMeaningOrIsRefused(String call, String meaning) throws IOException {
    assertThat(
            browser.run(
                "return import('/typed.js').then(it => JSON.stringify(it.%s)).catch(e => e.name === 'Error' ? 'refused' : e.message)"
                    .formatted(call)))
        .isEqualTo(meaning);
  }

  @Test
  void aFormatThatContradictsTheTopicSendsNothing() throws Exception {
    fill("numbers", 1, 3);
    for (String format : List.of("auto", "string", "integer", "hex")) {
      assertThat(call("POST", "/api/topics/numbers/messages?keyFormat=" + format, "{'key':'42'}"))
          .contains("nothing was sent", "Long or Double");
    }
    call(
        "POST",
        "/api/subjects/typed-value/versions",
        "{'type':'PROTOBUF','schema':'message A {}'}");
    assertThat(call("POST", "/api/topics/typed/messages?valueFormat=json", "{'value':'{}'}"))
        .contains("nothing was sent", "have a schema");
    assertThat(call("GET", "/api/sql?query=select sum(key) from numbers", "")).contains("[[3]]");
  }

  @Test
  void enterInAFieldNeverAppliesAPreview() throws IOException {
    open("/topics/shop.orders/partitions");
    browser.click("Change replication factor…");
    browser.type("factor", "\n");
    browser.see("Preview only");
    browser.type("factor", "\n");
    assertThat(call("GET", "/api/audit?rows=9&search=reassign", "")).doesNotContain("shop.orders");
    browser.see("Preview only");
  }
}
