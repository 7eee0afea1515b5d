package io.barnabas.console.outgoing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.console.connect.ConnectAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ' http://host:8081/ '                | http://host:8081
          HTTPS://Registry.Example.ORG/Api//   | https://registry.example.org/Api
          http://schema_registry:8081          | http://schema_registry:8081
          http://kafka.1st-site:8081/?         | http://kafka.1st-site:8081
          http://[::1]:8081                    | http://[::1]:8081
          http://[fe80::1%25eth0]              | http://[fe80::1%eth0]
          http://bücher.example/ü              | http://xn--bcher-kva.example/%C3%BC
          http://my_host:8081/a[1]%            | http://my_host:8081/a%5B1%5D%25
          http://host:                         | http://host
          http://a:1,http://b:2                | http://a:1,http://b:2
          'http://u:p,q@a/ , HTTP://u:p@b/x/,' | http://a,http://b/x
          """)
  void serversAreReadAsTheyAreTyped(String typed, String shown) {
    assertThat(ConnectAddress.parse(typed).toString()).isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ann:p%40ss%2F        | ann             | p@ss/
          ann@example.org:p@ss | ann@example.org | p@ss
          KEY:a+b=:^{}         | KEY             | a+b=:^{}
          ann:100%             | ann             | 100%
          ann:密码             | ann             | 密码
          token                | token           | ''
          """)
  void credentialsNeedNoMoreEscapesThanTheFormDemands(String typed, String user, String password) {
    Url url = Url.parse("https://" + typed + "@host/a@b?c=d@e", "http");
    assertThat(List.of(url.user(), url.password(), url.host()))
        .containsExactly(user, password, "host");
    assertThat(url).hasToString("https://host/a@b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          s3cret:8081                             | must begin with http:// or https://
          '"http://s3cret"'                       | must begin with http:// or https://
          http:/s3cret                            | must begin with http:// or https://
          http://ann:s3cret@                      | a host name
          http://<s3cret>                         | a host name
          http://[s3cret]                         | a host name
          http://ann:s3cret@::1:8081              | in brackets
          http://ann:s3cret@a:1,b:2               | one host
          http://ann:s3cret@a:1 http://b:2        | white space
          http://ann:s3cret@a/;http://b           | separate the URLs with commas
          http://ann:s3cret@host:65536            | from 1 to 65535
          http://ann:s3cret/x@host                | percent-encode
          http://ann:12#s3cret@host               | percent-encode
          http://ann:12?s3cret@host               | percent-encode
          http://host/?token=s3cret               | no query
          https://ann:s3cret@my_host              | #certificate=
          https://ann:s3cret@host#certificate=any | unverified
          http://s3cret#certificate=any           | needs https://
          https://host#certificate=s3cret         | SHA-256
          ','                                     | no address
          """)
  void aMistakeIsNamedAndTheTextIsNotRepeated(String typed, String reason) {
    assertThatThrownBy(() -> Url.parseServers(typed))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("s3cret");
  }
}
