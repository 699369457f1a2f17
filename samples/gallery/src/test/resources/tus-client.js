// Aborts an upload in the middle of a request, resumes it with another client, and prints its ID.
// Arguments: the URL of the endpoint, and a file of more than INTERRUPT_AT bytes.
const fs = require("node:fs");
const { PassThrough } = require("node:stream");
const { setTimeout: sleep } = require("node:timers/promises");
const tus = require("tus-js-client");

const INTERRUPT_AT = 1_000_000;
const [endpoint, path] = process.argv.slice(2);
const contents = fs.readFileSync(path);

async function offsetOf(url) {
  const response = await fetch(url, { method: "HEAD", headers: { "Tus-Resumable": "1.0.0" } });
  return Number(response.headers.get("Upload-Offset"));
}

async function interrupt() {
  // This body never ends, so the request is still in flight when it is aborted.
  const body = Object.assign(new PassThrough(), { size: contents.length });
  body.write(contents.subarray(0, INTERRUPT_AT));
  const source = { size: contents.length, slice: async () => ({ value: body, done: true }), close() {} };
  const upload = new tus.Upload(contents, {
    endpoint,
    metadata: { filename: "Grüße.bin" },
    fileReader: { openFile: async () => source },
  });
  upload.start();
  while (!upload.url || (await offsetOf(upload.url)) < INTERRUPT_AT) await sleep(20);
  await upload.abort();
  console.log(`interrupted at ${await offsetOf(upload.url)}`);
  return upload.url;
}

function resume(uploadUrl) {
  return new Promise((onSuccess, onError) => {
    new tus.Upload(contents, {
      uploadUrl,
      // The server responds with 423 until it has noticed the end of the first request.
      retryDelays: Array(300).fill(100),
      onAfterResponse(request, response) {
        if (response.getStatus() === 204) console.log(`resumed at ${request.getHeader("Upload-Offset")}`);
      },
      onSuccess,
      onError,
    }).start();
  });
}

interrupt().then(async (url) => {
  await resume(url);
  console.log(url.split("/").pop());
});
