server.address: 127.0.0.1
actormesh:
  services:
    account:
      # The handler of a withdrawal queries the database.
      execution: blocking
      deadline: 10s
