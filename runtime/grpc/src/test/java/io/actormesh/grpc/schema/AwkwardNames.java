package io.actormesh.grpc.schema;

import java.util.List;
import java.util.Map;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** A protocol whose names collide with each other, with keywords and with protoc's rules. */
@SuppressWarnings({"UnicodeInCode", "SameNameButDifferent", "InconsistentCapitalization"})
sealed interface AwkwardNames {
  /** The method has the name of its reply. */
  record Order(
      String message,
      String option,
      String optional,
      String repeated,
      String stream,
      String google,
      int fooBar,
      int foo_bar,
      int foobar,
      int URL,
      int _hidden,
      int größe,
      int 名前,
      int 住所,
      int $1,
      Map<String, CacheEntry> cache,
      ActorRef<Sales.Order> replyTo)
      implements AwkwardNames {}

  record Compare(
      Sales.Item sold,
      Stock.Item stored,
      Import service,
      CompareRequest request,
      Foo foo,
      FooBar fooBar,
      Empty empty,
      Choice choice,
      List<List<Sales.Item>> soldRows,
      List<List<Stock.Item>> storedRows,
      ActorRef<Done> replyTo)
      implements AwkwardNames {}

  record CacheEntry(String value) {}

  record Import(int id) {}

  record CompareRequest(int id) {}

  record Empty() {}

  enum Foo {
    BAR_X,
    BAR_UNSPECIFIED,
    UNSPECIFIED,
    a,
    A,
    A_1,
    A1
  }

  enum FooBar {
    X
  }

  sealed interface Choice {}

  record Kind(int id) implements Choice {}

  record Oneof(int id) implements Choice {}

  interface Sales {
    record Item(int price) {}

    record Order(int id) {}
  }

  interface Stock {
    record Item(int count) {}
  }
}
