// A client of OrdersNode. Usage: node orders-client.js check|load <addresses> <.proto file>
const { once } = require("node:events");
const { setTimeout: sleep } = require("node:timers/promises");
const { promisify } = require("node:util");
const grpc = require("@grpc/grpc-js");
const loader = require("@grpc/proto-loader");

const [mode, addresses, proto] = process.argv.slice(2);
const { Orders } = grpc.loadPackageDefinition(loader.loadSync(proto, { enums: String, longs: String })).orders.v1;
const client = new Orders(`ipv4:${addresses}`, grpc.credentials.createInsecure(), {
  "grpc.service_config": JSON.stringify({ loadBalancingConfig: [{ round_robin: {} }] }),
  "grpc.max_reconnect_backoff_ms": 500,
  "grpc.enable_http_proxy": 0,
});
const options = () => ({ deadline: Date.now() + 30_000 });
const place = (quantity) => promisify(client.place).call(client, { itemName: "tea", quantity }, options());

async function values(stream) {
  return (await stream.toArray()).map((message) => message.value).join(" ");
}

async function check() {
  const receipt = await place(2);
  console.log("place:", receipt.items.tea, receipt.state, receipt.due.seconds);
  console.log("rejected:", await place(101).catch((error) => grpc.status[error.code]));
  console.log("count:", await values(client.count({ upTo: 3 }, options())));
  const total = await new Promise((resolve, reject) => {
    const sum = client.sum(options(), (error, reply) => (error ? reject(error) : resolve(reply)));
    sum.write({ head: { start: "9007199254740990" } });
    sum.write({ element: 1 });
    sum.end({ element: 2 });
  });
  console.log("sum:", total.value);
  const shout = client.shout(options());
  shout.write({ value: "a" });
  shout.end({ value: "é" });
  console.log("shout:", await values(shout));
}

// Makes four concurrent calls at a time until the standard input is closed.
async function load() {
  let running = true;
  let succeeded = 0;
  let failed = 0;
  const nodes = new Set();
  async function caller() {
    while (running) {
      try {
        const { node } = await place(1);
        succeeded++;
        if (!nodes.has(node)) console.log("served by", node);
        nodes.add(node);
      } catch (error) {
        if (++failed <= 10) console.log(new Date().toISOString(), error.message);
      }
      await sleep(10);
    }
  }
  const callers = Array.from({ length: 4 }, caller);
  await once(process.stdin.resume(), "end");
  running = false;
  await Promise.all(callers);
  console.log(`succeeded: ${succeeded}, failed: ${failed}`);
}

(mode === "check" ? check() : load()).finally(() => client.close());
