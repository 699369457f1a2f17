actormesh.services.greeter.access.default: deny
