package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.HeaderFilter;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Applies the header filters of a route. */
final class HeaderFilters {

  private HeaderFilters() {}

  static void apply(HeaderFilter filter, HttpHeaders request) {
    filter.remove().forEach(request::remove);
    filter.set().forEach(request::set);
    filter.add().forEach(request::add);
  }

  static void apply(HeaderFilter filter, List<HttpHeader> response) {
    filter.remove().forEach(name -> remove(response, name));
    filter
        .set()
        .forEach(
            (name, value) -> {
              remove(response, name);
              response.add(RawHeader.create(name, value));
            });
    filter.add().forEach((name, value) -> response.add(RawHeader.create(name, value)));
  }

  private static void remove(List<HttpHeader> headers, String name) {
    headers.removeIf(header -> header.name().equalsIgnoreCase(name));
  }
}
