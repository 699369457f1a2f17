package com.example.bank;

import io.actormesh.runtime.node.Placement;
import io.actormesh.spring.MeshNodeCustomizer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class BankApplication {

  public static void main(String[] arguments) {
    SpringApplication.run(BankApplication.class, arguments);
  }

  @Bean
  MeshNodeCustomizer accounts(Limits limits) {
    return node ->
        node.hostWith(
            Account.CONTRACT,
            Placement.keyed("owner").storing(Account.Event.class),
            (clients, owner) -> new Account(owner, limits, clients.clock()));
  }
}
