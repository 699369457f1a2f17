package io.actormesh.state.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.fixtures.CartMesh;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.test.OpenSsl;
import io.actormesh.test.Program;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connects with the same URLs as {@code psql}, to a server with TLS 1.2 and to one without TLS. */
@Tag("full")
class PsqlComparisonTest {

  private static final String SESSION =
      "SELECT concat_ws(' ', current_user, current_database(), CASE WHEN ssl THEN 'tls' ELSE 'clear' END)"
          + " FROM pg_stat_ssl WHERE pid = pg_backend_pid()";

  /** The result of a URL that stops the start, or with which {@code psql} does not connect. */
  private static final String REFUSED = "refused";

  @TempDir static Path folder;
  private static PostgresServer secure;
  private static PostgresServer cleartext;

  @BeforeAll
  static void start() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.authority("other");
    openssl.signed("ca", "server", "/CN=server", "subjectAltName=DNS:localhost");
    openssl.signed("ca", "client", "/CN=certified", "extendedKeyUsage=clientAuth");
    openssl.run(
        """
        printf '[ca]\\ndefault_ca=own\\n[own]\\ndatabase=index\\ndefault_md=sha256\\n' > ca.cnf; touch index
        ca='openssl ca -config ca.cnf -cert ca.pem -keyfile ca.key -crldays 2'
        $ca -gencrl -out valid.crl; $ca -revoke server.pem; $ca -gencrl -out revoked.crl
        chmod 755 .; chmod 644 server.key; chmod 600 client.key
        """);
    cleartext = PostgresServer.start();
    secure = PostgresServer.start();
    secure.execute(
        "CREATE ROLE scram LOGIN PASSWORD 'a+b?c'; CREATE ROLE plain LOGIN PASSWORD 'x'; CREATE ROLE certified LOGIN");
    secure.execute("CREATE DATABASE shop");
    secure.runScript(
        """
        cp @/server.pem data/server.crt; install -m 600 @/server.key data; cp @/ca.pem data
        printf '%s\\n' 'ssl = on' "ssl_ca_file = 'ca.pem'" "ssl_max_protocol_version = 'TLSv1.2'" >> data/postgresql.conf
        printf '%s\\n' 'host all scram all scram-sha-256' 'host all plain all password' 'hostssl all certified all cert' \\
          'host all shop all trust' > data/pg_hba.conf
        """
            .replace("@", folder.toString()));
    secure.crash();
    secure.startProcess();
  }

  @AfterAll
  static void stop() {
    for (PostgresServer server : new PostgresServer[] {secure, cleartext}) {
      if (server != null) {
        server.close();
      }
    }
  }

  private static String expand(String url) {
    return url.replace("CLEAR", "localhost:" + cleartext.port())
        .replace("HOST", "localhost:PORT")
        .replace("PORT", String.valueOf(secure.port()))
        .replace("DIR", folder.toString());
  }

  private static String psql(String url) {
    Program.Result result =
        Program.of("psql", "-XAtw", "-c", SESSION, expand(url))
            .withoutEnv("PG")
            .env("HOME", folder.toString())
            .separateErrors()
            .run();
    return result.exitCode() == 0 ? result.output().strip() : REFUSED;
  }

  private static Optional<StateSettings> settings(String url, String others) {
    Findings findings = new Findings();
    StateSettings settings =
        NodeSettings.load(
                ConfigFactory.load(
                    ConfigFactory.parseString(others)
                        .withValue(
                            "actormesh.state.url", ConfigValueFactory.fromAnyRef(expand(url)))),
                Map.of(),
                findings)
            .state();
    return Optional.of(settings)
        .filter(any -> findings.errors().isEmpty())
        .filter(
            any ->
                new JdbcStateStore()
                    .validate(settings).stream()
                        .noneMatch(each -> each.severity() == Finding.Severity.ERROR));
  }

  private static String node(String url, String others) throws SQLException {
    Optional<StateSettings> settings =
        settings(url, others)
            .filter(valid -> new JdbcStateStore().unmetRequirement(valid).isEmpty());
    if (settings.isEmpty()) {
      return REFUSED;
    }
    try (Connection connection = Connections.open(settings.get().url(), settings.get())) {
      return Jdbc.strings(connection, SESSION).get(0);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop@HOST/postgres | shop postgres tls
          shop@HOST | shop shop tls
          shop@HOST/?dbname=postgres&application_name=a&connect_timeout=9&target_session_attrs=read-write | shop postgres tls
          /shop?host=localhost&port=PORT&user=shop | shop shop tls
          shop@nowhere.invalid:PORT/shop?hostaddr=127.0.0.1 | shop shop tls
          scram:a+b?c@HOST/shop | scram shop tls
          scram:wrong@HOST/shop?password=a+b%3Fc | scram shop tls
          shop@HOST/shop?sslmode=disable | shop shop clear
          shop@HOST/shop?ssl=true | shop shop tls
          shop@CLEAR/postgres | shop postgres clear
          shop@CLEAR/postgres?ssl=true | refused
          shop@CLEAR/postgres?requiressl=1 | refused
          shop@CLEAR/postgres?sslmode=require | refused
          shop@HOST/shop?sslmode= | refused
          shop@HOST/shop?sslmode=verify_full | refused
          shop@HOST/shop?sslMode=verify-full | refused
          shop@HOST/shop?sslmode=verify-full&sslrootcert=DIR/ca.pem | shop shop tls
          shop@127.0.0.1:PORT/shop?sslmode=verify-full&sslrootcert=DIR/ca.pem | refused
          shop@127.0.0.1:PORT/shop?sslmode=verify-full&sslrootcert=DIR/ca.pem&sslcrl=DIR/valid.crl | refused
          shop@127.0.0.1:PORT/shop?sslmode=require&sslrootcert=DIR/ca.pem | shop shop tls
          shop@HOST/shop?sslmode=require&sslrootcert=DIR/other.pem | refused
          shop@HOST/shop?sslmode=verify-ca&sslrootcert=DIR/ca.pem&sslcrl=DIR/valid.crl | shop shop tls
          shop@HOST/shop?sslmode=verify-ca&sslrootcert=DIR/ca.pem&sslcrl=DIR/revoked.crl | refused
          shop@HOST/shop?sslmode=require&ssl_min_protocol_version=TLSv1.2 | shop shop tls
          shop@HOST/shop?sslmode=require&ssl_min_protocol_version=TLSv1.3 | refused
          shop@HOST/shop?sslmode=verify-full&sslrootcert=system | refused
          shop@HOST/shop?target_session_attrs=standby | refused
          shop@HOST/shop?gssencmode=require | refused
          scram:a+b?c@HOST/shop?channel_binding=require | scram shop tls
          plain:x@HOST/shop?channel_binding=require | refused
          shop@HOST/shop?channel_binding=require | refused
          plain:x@HOST/shop?require_auth=scram-sha-256 | refused
          certified@HOST/shop?sslcert=DIR/client.pem&sslkey=DIR/client.key | certified shop tls
          """)
  void uriMeansWhatItMeansToPsql(String uri, String expected) throws SQLException {
    assertThat(psql("postgres://" + uri)).as("psql").isEqualTo(expected);
    assertThat(node("postgres://" + uri, "")).isEqualTo(expected);
  }

  /** Tests the parameters that {@code psql} 15 lacks, or for which it omits the verification. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          scram:a+b?c@HOST/shop?require_auth=scram-sha-256 | scram shop tls
          shop@CLEAR/postgres?sslrootcert=system | refused
          shop@HOST/shop?sslmode=require&sslrootcert=system | refused
          shop@HOST/shop?sslrootcert=DIR/other.pem | refused
          shop@HOST/shop?sslmode=require&sslrootcert=DIR/missing.pem | refused
          shop@HOST/shop?sslmode=verify-ca&sslrootcert=DIR/ca.pem&sslcrl=DIR/missing.crl | refused
          shop@HOST/shop?sslmode=require&sslcrl=DIR/revoked.crl | refused
          shop@HOST/shop?currentSchema=public&pool_timeout=5 | shop shop tls
          """)
  void otherUriHasItsDocumentedMeaning(String uri, String expected) throws SQLException {
    assertThat(node("postgres://" + uri, "")).isEqualTo(expected);
  }

  @Test
  void settingsOverrideTheAccountInTheUrl() throws SQLException {
    String account = "actormesh.state { user = plain, password = x }";

    assertThat(node("jdbc:postgresql://HOST/shop?user=shop&password=y", account))
        .isEqualTo("plain shop tls");
    assertThat(node("postgres://HOST/shop?user=shop&password=y", account))
        .isEqualTo("plain shop tls");
  }

  @Test
  void outageDoesNotStopTheStart() {
    StateSettings down =
        settings("postgres://shop@localhost:" + UnusedPorts.next() + "/shop?sslmode=require", "")
            .orElseThrow();

    assertThat(new JdbcStateStore().unmetRequirement(down)).isEmpty();
  }

  @Test
  void unmetParameterStopsTheStartOfANode() {
    assertThatThrownBy(
            () ->
                CartMesh.start(1, Sql.settings(expand("postgres://CLEAR/postgres?sslmode=require")))
                    .close())
        .hasStackTraceContaining("does not meet the URL's parameters sslmode");
  }
}
