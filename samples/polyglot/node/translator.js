// An ordinary gRPC server, which knows nothing about the mesh. It prints its port when it is ready.
// Usage: node translator.js <version> <instance name>
const grpc = require("@grpc/grpc-js");
const loader = require("@grpc/proto-loader");

const [version, instance] = process.argv.slice(2);
const greeting = version === "v1" ? "Hola" : "Buenos dias";
const { translator } = grpc.loadPackageDefinition(loader.loadSync(`${__dirname}/translator.proto`));

const server = new grpc.Server();
server.addService(translator.v1.Translator.service, {
  translate: (call, respond) => respond(null, { value: `${greeting}, ${call.request.value}! (${instance})` }),
});
server.bindAsync("127.0.0.1:0", grpc.ServerCredentials.createInsecure(), (error, port) => {
  if (error) throw error;
  console.log(port);
});

// Exit together with the parent process.
process.stdin.on("end", () => process.exit()).resume();
