import { el, lazyDetails, paragraph } from './dom.js';
import { askForCredentials, authorization, offerLogin } from './login.js';
import { resolve, schemaTree, typeName } from './schema.js';
import { tryIt } from './tryit.js';

const METHODS = ['get', 'post', 'put', 'patch', 'delete'];

async function start() {
  const state = document.getElementById('state');
  try {
    // A login restores the URL fragment, so the page opens the same operation again.
    const security = await (await fetch('docs/security.json')).json();
    await offerLogin(security, document.querySelector('header .bar'));
    let response = await fetch('openapi.json', { headers: authorization() });
    while (response.status === 401 || response.status === 403) {
      await askForCredentials(security, state, (await response.json().catch(() => ({}))).detail);
      response = await fetch('openapi.json', { headers: authorization() });
    }
    if (!response.ok) throw new Error(`HTTP status ${response.status}`);
    show(await response.json());
  } catch (failure) {
    state.textContent = `Failed to load openapi.json: ${failure.message}`;
  }
}

function show(api) {
  document.title = api.info.title;
  document.getElementById('title').textContent = api.info.title;
  document.getElementById('version').textContent = api.info.version;
  const operations = listOperations(api);
  const sections = api.tags.map((tag) => service(api, tag, operations.filter((o) => o.operation.tags.includes(tag.name))));
  document.getElementById('content').replaceChildren(...sections, models(api));
  document.getElementById('services').replaceChildren(el('ul', {},
    api.tags.map((tag) => el('li', {}, el('a', { href: `#service-${tag.name}` }, tag.name))),
    el('li', {}, el('a', { href: '#schemas' }, 'Schemas'))));
  filterBy(document.getElementById('filter'));
  openLinked();
  addEventListener('hashchange', openLinked);
}

function listOperations(api) {
  return Object.entries(api.paths).flatMap(([path, item]) =>
    METHODS.filter((method) => item[method]).map((method) => ({ method: method.toUpperCase(), path, operation: item[method] })));
}

function service(api, tag, operations) {
  return el('section', { id: `service-${tag.name}`, 'aria-label': tag.name },
    el('h2', {}, tag.name), paragraph(tag.description), operations.map((entry) => card(api, entry)));
}

function card(api, { method, path, operation }) {
  const summary = el('summary', {},
    el('span', { class: `method ${method}` }, method), el('span', { class: 'path' }, path),
    el('span', { class: 'quiet' }, operation.summary || operation['x-operation'] || ''),
    operation.deprecated ? el('span', { class: 'mark' }, 'deprecated') : undefined);
  const card = lazyDetails(
    { class: `operation${operation.deprecated ? ' deprecated' : ''}`, id: operation.operationId, 'data-find': `${method} ${path} ${operation.operationId}`.toLowerCase() },
    summary, () => el('div', { class: 'inside' }, operationDetails(api, method, path, operation)));
  return card;
}

function operationDetails(api, method, path, operation) {
  const description = operation.description === operation.summary ? undefined : paragraph(operation.description);
  return [
    el('div', { class: 'reference' }, description, parameters(api, operation), body(api, operation), responseList(api, operation)),
    el('div', { class: 'try-it' }, el('h3', {}, 'Try it'), tryIt(api, method, path, operation)),
  ];
}

function parameters(api, operation) {
  const params = (operation.parameters || []).map((param) => resolve(api, param)).filter((param) => param.in !== 'header' || param.required);
  if (params.length === 0) return [];
  return [el('h3', {}, 'Parameters'), el('dl', {}, params.flatMap((param) => [
    el('dt', {}, param.name),
    el('dd', {}, el('span', { class: 'type' }, `${typeName(api, param.schema)} in ${param.in}`),
      param.required ? el('span', { class: 'required' }, ' required') : undefined, paragraph(param.description)),
  ]))];
}

function body(api, operation) {
  if (!operation.requestBody) return [];
  return [el('h3', {}, 'Body'), ...Object.entries(operation.requestBody.content).map(([type, media]) =>
    el('div', {}, el('p', { class: 'quiet media' }, type), schemaTree(api, media.schema)))];
}

function responseList(api, operation) {
  const all = Object.entries(operation.responses).map(([status, definition]) => [status, resolve(api, definition)]);
  const successes = all.filter(([status]) => status < '400');
  const errors = all.filter(([status]) => status >= '400');
  return [el('h3', {}, 'Responses'), el('dl', {}, successes.flatMap(([status, response]) => responseEntry(api, status, response))),
    lazyDetails({ class: 'problems' },
      el('summary', {}, 'Error responses ', el('span', { class: 'quiet' }, errors.map(([status]) => status).join(' '))),
      () => el('dl', {}, errors.flatMap(([status, response]) => [
        el('dt', { class: 'bad' }, status), el('dd', {}, paragraph(response.description))])))];
}

function responseEntry(api, status, response) {
  const media = Object.entries(response.content || {});
  return [el('dt', { class: 'good' }, status), el('dd', {}, paragraph(response.description),
    media.length > 0 ? el('p', { class: 'quiet media' }, media.map(([type]) => type).join(', ')) : undefined,
    media.length > 0 ? schemaTree(api, media[0][1].schema) : undefined)];
}

function models(api) {
  return el('section', { id: 'schemas', 'aria-label': 'Schemas' }, el('h2', {}, 'Schemas'),
    Object.entries(api.components.schemas).map(([name, schema]) =>
      lazyDetails({ class: 'operation model', 'data-find': name.toLowerCase() },
        el('summary', {}, el('span', { class: 'path' }, name)),
        () => el('div', { class: 'inside' }, schemaTree(api, schema)))));
}

// Expands and scrolls to the element that the URL fragment refers to.
function openLinked() {
  const linked = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  if (linked && linked.matches('details')) linked.open = true;
  if (linked) linked.scrollIntoView();
}

function filterBy(input) {
  input.addEventListener('input', () => {
    const query = input.value.trim().toLowerCase();
    for (const card of document.querySelectorAll('[data-find]')) {
      card.hidden = !card.dataset.find.includes(query);
    }
    for (const section of document.querySelectorAll('main > section')) {
      section.hidden = section.querySelector('[data-find]:not([hidden])') === null;
    }
  });
}

start();
