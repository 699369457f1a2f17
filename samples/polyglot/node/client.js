// An ordinary gRPC client that calls the greeter actor, and counts the replies and the failures.
// Usage: node client.js <port of the ingress> <number of calls>
const fs = require("node:fs");
const os = require("node:os");
const grpc = require("@grpc/grpc-js");
const loader = require("@grpc/proto-loader");

const CONCURRENCY = 8;
const address = `127.0.0.1:${process.argv[2]}`;
const calls = Number(process.argv[3]);

// The node generates the .proto file from the actor's contract.
async function connect() {
  const response = await fetch(`http://${address}/grpc/greeter/v1/greeter.proto`);
  const folder = fs.mkdtempSync(`${os.tmpdir()}/polyglot-`);
  try {
    fs.writeFileSync(`${folder}/greeter.proto`, await response.text());
    const { greeter } = grpc.loadPackageDefinition(loader.loadSync(`${folder}/greeter.proto`));
    return new greeter.v1.Greeter(address, grpc.credentials.createInsecure(), { "grpc.enable_retries": 0 });
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

async function main() {
  const client = await connect();
  const counts = {};
  let sent = 0;
  let failed = 0;
  const greet = () =>
    new Promise((resolve) =>
      client.greet({ name: "Ann" }, { deadline: Date.now() + 15000 }, (error, reply) => {
        failed += error ? 1 : 0;
        const outcome = error ? error.message : reply.text;
        counts[outcome] = (counts[outcome] ?? 0) + 1;
        resolve();
      }),
    );
  const worker = async () => {
    while (sent < calls) {
      if (++sent === calls / 2) console.log("halfway");
      await greet();
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));
  client.close();
  for (const outcome of Object.keys(counts).sort()) {
    console.log(`${String(counts[outcome]).padStart(6)}  ${outcome}`);
  }
  console.log(`${String(failed).padStart(6)}  failed`);
  process.exitCode = failed === 0 ? 0 : 1;
}

main();
