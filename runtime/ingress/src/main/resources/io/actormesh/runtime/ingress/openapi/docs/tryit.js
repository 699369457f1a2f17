import { el, uniqueId } from './dom.js';
import { authorization } from './login.js';
import { resolve, skeleton } from './schema.js';
import { build, curl, setHeader, unsentHeaders } from './request.js';
import { isStream, read } from './stream.js';

const BASE = new URL('.', document.baseURI);
const MAX_ELEMENTS = 1000;

export function tryIt(api, method, path, operation) {
  const inputs = (operation.parameters || []).map((parameter) => input(api, resolve(api, parameter)));
  const body = operation.requestBody && bodyInput(api, operation.requestBody);
  const accept = streamChoice(api, operation);
  const output = el('div', { class: 'response' });
  const send = el('button', { type: 'submit' }, 'Send');
  const stop = el('button', { type: 'button', class: 'plain', hidden: true }, 'Stop');
  const form = el('form', { novalidate: true, 'aria-label': `Try ${method} ${path}` },
    inputs.filter((field) => field.location !== 'header').map((field) => field.row),
    body && body.row, accept && accept.row,
    el('details', {}, el('summary', {}, 'Headers'),
      inputs.filter((field) => field.location === 'header').map((field) => field.row), extraHeaders()),
    el('div', { class: 'buttons' }, send, stop), output);
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    let request;
    try {
      request = build(BASE, method, path, inputs.map((field) => field.read()));
    } catch (invalid) {
      output.replaceChildren(el('p', { class: 'status bad', role: 'status' }, invalid.message));
      return;
    }
    if (accept) {
      setHeader(request.headers, 'Accept', accept.read());
      request.streams = true;
    }
    if (body) {
      setHeader(request.headers, 'Content-Type', body.type);
      request.body = body.read();
    }
    addExtra(form, request.headers);
    const own = ['authorization', ...Object.keys(authorization())].map((name) => name.toLowerCase());
    if (!Object.keys(request.headers).some((name) => own.includes(name.toLowerCase()))) {
      Object.assign(request.headers, authorization());
    }
    const controller = new AbortController();
    stop.onclick = () => controller.abort();
    send.disabled = true;
    stop.hidden = false;
    await exchange(request, controller.signal, output);
    send.disabled = false;
    stop.hidden = true;
  });
  return form;
}

function input(api, parameter) {
  const id = uniqueId('parameter');
  const multiple = parameter.schema.type === 'array';
  const example = parameter.in === 'header' || !parameter.required ? '' : parameter.example;
  const initialValue = [example === undefined ? '' : example].flat().join('\n');
  const hint = multiple ? ' (one per line)' : parameter.required ? '' : ' (optional)';
  const choices = resolve(api, parameter.schema).enum;
  const control = choices ? select(id, choices, parameter.required)
    : el(multiple ? 'textarea' : 'input', { id, spellcheck: 'false', autocomplete: 'off' });
  if (!choices) control.value = initialValue;
  return {
    location: parameter.in,
    row: el('div', {}, el('label', { for: id }, el('code', {}, parameter.name),
      el('span', { class: 'quiet' }, ` ${parameter.in}${hint}`)), control),
    read: () => ({ location: parameter.in, name: parameter.name, value: control.value, multiple }),
  };
}

function select(id, choices, required) {
  const options = required ? choices : ['', ...choices];
  return el('select', { id }, options.map((choice) => el('option', {}, choice)));
}

function bodyInput(api, requestBody) {
  const [type, media] = Object.entries(requestBody.content)[0];
  const id = uniqueId('body');
  const area = el('textarea', { id, spellcheck: 'false', rows: 8 });
  const lines = isStream(type);
  const example = media.example === undefined && /json/.test(type) ? skeleton(api, media.schema) : media.example;
  area.value = example === undefined ? '' : JSON.stringify(example, null, lines ? undefined : 2);
  return {
    type,
    row: el('div', {}, el('label', { for: id }, 'Body ', el('span', { class: 'quiet' }, type)), area),
    read: () => area.value,
  };
}

function streamChoice(api, operation) {
  const ok = resolve(api, (operation.responses || {})['200'] || {});
  // List the streaming types first, because a JSON array is shown only after the stream ends.
  const types = Object.keys(ok.content || {}).sort((a, b) => isStream(b) - isStream(a));
  if (!types.some(isStream)) return undefined;
  const id = uniqueId('accept');
  const choice = select(id, types, true);
  return { row: el('div', {}, el('label', { for: id }, 'Response format'), choice), read: () => choice.value };
}

function extraHeaders() {
  const id = uniqueId('headers');
  return el('div', {}, el('label', { for: id }, 'Additional headers ', el('span', { class: 'quiet' }, 'Name: value, one per line')),
    el('textarea', { id, class: 'more', spellcheck: 'false' }));
}

function addExtra(form, headers) {
  for (const line of form.querySelector('textarea.more').value.split('\n')) {
    const colon = line.indexOf(':');
    if (colon > 0) setHeader(headers, line.slice(0, colon).trim(), line.slice(colon + 1).trim());
  }
}

async function exchange(request, signal, output) {
  const startTime = performance.now();
  const status = el('p', { class: 'status', role: 'status' }, 'Sending …');
  output.replaceChildren(status, el('h3', {}, 'curl'), el('pre', { class: 'curl', tabindex: '0' }, curl(request)));
  try {
    const unsent = unsentHeaders(request);
    if (unsent.length > 0) output.append(el('p', { class: 'quiet' }, `The browser does not send ${unsent.join(', ')}. Use the curl command.`));
    const { method, headers: requestHeaders, body } = request;
    const response = await fetch(request.url, { method, headers: requestHeaders, body, signal, credentials: 'omit', cache: 'no-store' });
    status.className = `status ${response.ok ? 'good' : 'bad'}`;
    status.textContent = `${response.status} ${response.statusText}`.trim();
    const headers = [...response.headers].map(([name, value]) => `${name}: ${value}`).join('\n');
    output.insertBefore(el('details', {}, el('summary', {}, 'Headers'), el('pre', { class: 'headers', tabindex: '0' }, headers)),
      status.nextSibling);
    await showBody(response, output, status.nextSibling);
  } catch (failure) {
    status.className = 'status bad';
    status.textContent = signal.aborted ? 'Stopped' : `Request failed: ${failure.message}`;
  }
  status.textContent += ` after ${Math.round(performance.now() - startTime)} ms`;
}

async function showBody(response, output, before) {
  const type = response.headers.get('content-type') || '';
  if (isStream(type)) {
    const count = el('h3', {}, 'Elements');
    const list = el('ol', { class: 'elements', tabindex: '0', 'aria-label': 'Elements' });
    before.before(count, list);
    let received = 0;
    await read(response, type, (element) => {
      received += 1;
      count.textContent = `Elements: ${received}`;
      // A failure in mid-stream is reported as a final NDJSON line or as an SSE error event.
      const failed = /^(\{"mesh:problem":|event: error)/.test(element);
      list.append(el('li', failed ? { class: 'bad' } : {}, el('code', {}, element)));
      if (!list.matches(':hover')) list.scrollTop = list.scrollHeight;
      if (list.childElementCount > MAX_ELEMENTS) list.firstElementChild.remove();
    });
    return;
  }
  const text = await response.text();
  if (text !== '') before.before(el('h3', {}, 'Body'), el('pre', { class: 'body', tabindex: '0' }, pretty(type, text)));
}

function pretty(type, text) {
  if (!/json/.test(type)) return text;
  try {
    // Do not reformat JSON with long numbers, because parsing could lose precision.
    return /\d{16}/.test(text) ? text : JSON.stringify(JSON.parse(text), null, 2);
  } catch {
    return text;
  }
}
