package io.actormesh.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CallChainTest {
  private static final CallChain GET = CallChain.of("carts", "get");
  private static final CallChain GET_ALL = CallChain.of("carts", "get-all");
  private static final CallChain FIND = CallChain.of("catalog", "find");

  @Test
  void cycleDeepensTheChainWithoutLengtheningItsPath() {
    CallChain chain = GET_ALL;
    for (int i = 0; i < 500; i++) {
      chain = chain.followedBy(GET).followedBy(FIND);
    }

    assertThat(chain.depth()).isEqualTo(1001);
    assertThat(chain.describe(GET))
        .isEqualTo("carts/get-all -> carts/get -> catalog/find -> carts/get");
  }

  @Test
  void matchesOnlyWholeServiceNames() {
    CallChain chain = GET.followedBy(FIND);

    assertThat(chain.isAwaitedBy("carts") && chain.isAwaitedBy("catalog")).isTrue();
    assertThat(chain.isAwaitedBy("cart") || chain.isAwaitedBy("log") || chain.isAwaitedBy("get"))
        .isFalse();
  }

  @Test
  void detachedCallKeepsItsDepthButIsNotAwaited() {
    CallChain chain = GET.followedBy(FIND).detached().followedBy(GET);

    assertThat(chain).isEqualTo(new CallChain(3, 1, " catalog/find carts/get", 0));
    assertThat(chain.isAwaitedBy("catalog")).isFalse();
  }

  @Test
  void longPathLosesItsOldestOperations() {
    CallChain chain = GET;
    for (int i = 0; i < 500; i++) {
      chain = chain.followedBy(CallChain.of("service-" + i, "get"));
    }

    assertThat(chain.path()).hasSizeLessThanOrEqualTo(1024).startsWith(" service-");
    assertThat(chain.isAwaitedBy("service-499")).isTrue();
  }
}
