spring.datasource:
  url: jdbc:postgresql://localhost:5432/bank
  username: bank
actormesh.state.url: spring.datasource
