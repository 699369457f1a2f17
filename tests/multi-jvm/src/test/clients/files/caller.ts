// Calls each kind of route of the archive through the client that openapi-generator has generated.
import { ArchiveApi, Configuration, ErrorBodyFromJSON, ResponseError } from "./client";

declare const process: { argv: string[] };

async function main(basePath: string, session: string) {
  const archive = new ArchiveApi(new Configuration({ basePath, apiKey: session }));
  const file = new File(["12345"], "plan.bin");
  console.log((await archive.putFile({ name: "raw", body: file })).bytes);
  console.log((await archive.postFile({ title: "Plan", file })).name);
  const download = await archive.getFile({ name: "a.png", chunks: 2 });
  console.log(download.type, download.size);
  console.log(await archive.addLabel({ text: "a&b", ids: [1, 2] }));
  console.log(await archive.findLabel({ text: "c", ids: [3, 4] }));
  try {
    await archive.getFile({ name: "missing", chunks: 1 });
  } catch (failure) {
    const response = (failure as ResponseError).response;
    console.log(response.status, ErrorBodyFromJSON(await response.json()).reason);
  }
}

main(process.argv[2], process.argv[3]);
