// Lists and calls the sample's tools as two callers, and prints the outcomes.
// Arguments: the URL of the endpoint, and the client's mode of version negotiation.
const { Client, StreamableHTTPClientTransport, fromJsonSchema } = require("@modelcontextprotocol/client");

const [url, mode] = process.argv.slice(2);

async function connect(key) {
  const client = new Client({ name: "test", version: "1.0.0" }, { versionNegotiation: { mode } });
  await client.connect(new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers: { "X-API-Key": key } } }));
  return client;
}

async function outcome(client, name, args) {
  try {
    const result = await client.callTool({ name, arguments: args });
    return result.isError ? `error ${JSON.parse(result.content[0].text).status}` : "ok";
  } catch (error) {
    return `protocol error ${error.code}`;
  }
}

async function main() {
  const assistant = await connect(process.env.ASSISTANT_API_KEY);
  const operator = await connect(process.env.OPERATOR_API_KEY);
  console.log(`${assistant.getServerVersion().name} speaks ${assistant.getNegotiatedProtocolVersion()}`);

  const { tools } = await assistant.listTools();
  for (const tool of tools) console.log(`${tool.name}: ${tool.description}`);

  const ticket = { title: "The printer is offline", customer: { name: "Ann", email: "ann@example.org" } };
  const schema = fromJsonSchema(tools.find((tool) => tool.name === "tickets_open").inputSchema);
  const accepts = (value) => !schema["~standard"].validate(value).issues;
  const incomplete = { ...ticket, customer: { name: "Ann" } };
  console.log(`the schema accepts a ticket: ${accepts(ticket)}, without an email address: ${accepts(incomplete)}`);

  const opened = await assistant.callTool({ name: "tickets_open", arguments: ticket });
  const { id } = JSON.parse(opened.content[0].text);
  console.log(`the assistant opens ticket ${id}`);
  console.log(`the assistant closes it: ${await outcome(assistant, "tickets_close", { id })}`);
  console.log(`the operator closes it: ${await outcome(operator, "tickets_close", { id })}`);
  console.log(`the operator closes it again: ${await outcome(operator, "tickets_close", { id })}`);
  console.log(`the operator purges: ${await outcome(operator, "tickets_purge", {})}`);
  await Promise.all([assistant.close(), operator.close()]);
}

main();
