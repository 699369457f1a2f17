// Logs the user in with the authorization code flow and PKCE (RFC 7636). The issuer redirects back to this page.
// The access token and entered credentials stay in memory, so a reload discards them.

import { el } from './dom.js';

const ATTEMPT = 'actormesh-login';
const REDIRECT_URI = location.origin + location.pathname;

let credentials = {};

export function authorization() {
  return credentials;
}

// Shows a form for the header of an authentication scheme, and resolves when the user submits it.
export function askForCredentials(api, parent, problem) {
  const schemes = Object.values(api.components.securitySchemes || {});
  const header = schemes.find((each) => each.in === 'header')?.name ?? 'Authorization';
  const name = el('input', { id: 'credential-name', value: header, 'aria-label': 'Header name', required: true, spellcheck: 'false' });
  const value = el('input', {
    id: 'credential', type: 'password', 'aria-label': 'Header value', autocomplete: 'off', required: true,
    placeholder: header === 'Authorization' ? 'Bearer <token>' : 'API key',
  });
  return new Promise((resolve) => {
    const submit = (event) => {
      event.preventDefault();
      credentials = { [name.value.trim()]: value.value.trim() };
      resolve();
    };
    parent.replaceChildren(el('p', {}, problem || 'The API description requires credentials.'),
      el('form', { class: 'login', onsubmit: submit }, name, value, el('button', { type: 'submit' }, 'Load')));
  });
}

export async function offerLogin(api, parent) {
  const scheme = Object.values(api.components.securitySchemes || {}).find((each) => each['x-client-id']);
  if (!scheme) return;
  const scopes = el('input', { id: 'scopes', value: 'openid', 'aria-label': 'Scopes', title: 'Scopes', spellcheck: 'false' });
  const status = el('span', { id: 'login-status', role: 'status' });
  const report = (failure) => {
    status.className = 'bad';
    status.textContent = `Login failed: ${failure.message}`;
  };
  parent.append(el('div', { class: 'login' }, scopes,
    el('button', { id: 'login', type: 'button', onclick: () => begin(scheme, scopes.value).catch(report) }, 'Log in'), status));
  const response = new URLSearchParams(location.search);
  if (!response.has('code') && !response.has('error')) return;
  const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT));
  sessionStorage.removeItem(ATTEMPT);
  history.replaceState(null, '', REDIRECT_URI + (attempt ? attempt.hash : ''));
  try {
    credentials = { Authorization: `Bearer ${await finish(scheme, attempt, response)}` };
    scopes.value = attempt.scope;
    status.textContent = 'Logged in';
  } catch (failure) {
    report(failure);
  }
}

async function begin(scheme, scope) {
  if (!isSecureContext) throw new Error('open this page over HTTPS or on localhost');
  const issuer = await json(scheme.openIdConnectUrl);
  const url = new URL(issuer.authorization_endpoint);
  if (!['https:', new URL(scheme.openIdConnectUrl).protocol].includes(url.protocol)) {
    throw new Error("the issuer's authorization_endpoint is not an HTTPS URL");
  }
  const attempt = { state: random(), verifier: random(), issuer: issuer.issuer, endpoint: issuer.token_endpoint, scope, hash: location.hash };
  sessionStorage.setItem(ATTEMPT, JSON.stringify(attempt));
  const challenge = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(attempt.verifier));
  Object.entries({
    response_type: 'code', client_id: scheme['x-client-id'], redirect_uri: REDIRECT_URI, scope, state: attempt.state,
    code_challenge: base64Url(new Uint8Array(challenge)), code_challenge_method: 'S256',
  }).forEach(([name, value]) => url.searchParams.set(name, value));
  // Without an audience, Auth0 issues an opaque token. Issuers ignore unknown parameters (RFC 6749, section 3.1).
  if (scheme['x-audience']) url.searchParams.set('audience', scheme['x-audience']);
  location.assign(url);
}

async function finish(scheme, attempt, response) {
  if (!attempt || response.get('state') !== attempt.state || (response.get('iss') ?? attempt.issuer) !== attempt.issuer) {
    throw new Error('the response does not belong to a login from this tab');
  }
  if (response.has('error')) throw new Error(response.get('error_description') || response.get('error'));
  const body = new URLSearchParams({
    grant_type: 'authorization_code', code: response.get('code'), client_id: scheme['x-client-id'], redirect_uri: REDIRECT_URI,
    code_verifier: attempt.verifier,
  });
  const tokens = await json(attempt.endpoint, { method: 'POST', body });
  if (!tokens.access_token) throw new Error('the issuer returned no access token');
  return tokens.access_token;
}

async function json(url, options = {}) {
  const response = await fetch(url, { ...options, credentials: 'omit' }).catch(() => {
    throw new Error(`cannot reach ${url}. It must have the issuer's origin, and allow the web origin ${location.origin}`);
  });
  const content = await response.json().catch(() => ({}));
  if (!response.ok) throw new Error(content.error_description || content.error || `HTTP status ${response.status} from ${url}`);
  return content;
}

function random() {
  return base64Url(crypto.getRandomValues(new Uint8Array(32)));
}

function base64Url(bytes) {
  return btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}
