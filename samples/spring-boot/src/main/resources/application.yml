server.address: 127.0.0.1
actormesh:
  edition: 2027.1
  services:
    account:
      # The handler of a withdrawal queries the database.
      execution: blocking
      deadline: 10s
