package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.when;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.testkit.MeshStubs;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@SpringBootTest
class AccountControllerTest {

  @MockitoBean ServiceClient<Account.Command> accounts;

  @Test
  void returnsTheBalanceOfTheService(@Autowired AccountController controller) {
    when(accounts.forRequest(any())).thenReturn(accounts);
    when(accounts.askWithStatus(any()))
        .thenReturn(MeshStubs.completedFuture(new Account.Balance(7)));

    assertThat(controller.withdraw("ann", 1, MeshRequest.none()))
        .isCompletedWithValue(new Account.Balance(7));
  }
}
