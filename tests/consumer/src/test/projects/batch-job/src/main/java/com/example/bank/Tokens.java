package com.example.bank;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.function.Supplier;

final class Tokens implements Supplier<String> {
  private final URI endpoint;
  private final String form;
  private String token = "";
  private Instant renewal = Instant.MIN;
  private Instant expiry = Instant.MIN;
  private IOException failure;

  Tokens(URI endpoint, String clientId, String secret) {
    this.endpoint = endpoint;
    this.form = "grant_type=client_credentials&client_id=" + clientId + "&client_secret=" + URLEncoder.encode(secret, UTF_8);
  }

  @Override
  public synchronized String get() {
    if (Instant.now().isAfter(renewal)) {
      try {
        renew();
        failure = null;
      } catch (IOException e) {
        failure = e;
        renewal = Instant.now().plusSeconds(5);
      }
    }
    if (failure != null && Instant.now().isAfter(expiry)) {
      throw new UncheckedIOException(failure);
    }
    return token;
  }

  private void renew() throws IOException {
    URLConnection post = endpoint.toURL().openConnection();
    post.setConnectTimeout(5_000);
    post.setReadTimeout(10_000);
    post.setDoOutput(true);
    post.getOutputStream().write(form.getBytes(UTF_8));
    try (JsonParser json = new JsonFactory().createParser(post.getInputStream())) {
      while (json.nextToken() != null) {
        if (json.currentToken().isScalarValue() && "access_token".equals(json.currentName())) {
          token = json.getText();
        } else if (json.currentToken().isScalarValue() && "expires_in".equals(json.currentName())) {
          renewal = Instant.now().plusSeconds(json.getValueAsLong() / 2);
          expiry = Instant.now().plusSeconds(json.getValueAsLong());
        }
      }
    }
  }
}
