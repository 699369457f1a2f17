// Converts the form's values to an HTTP request and to the equivalent curl command.

// Header names are case-insensitive, and a browser would join the values of two spellings.
export function setHeader(headers, name, value) {
  Object.keys(headers).filter((other) => other.toLowerCase() === name.toLowerCase()).forEach((other) => delete headers[other]);
  headers[name] = value;
}

export function build(base, method, path, values) {
  let expandedPath = path;
  const query = [];
  const headers = {};
  for (const { location, name, value, multiple } of values) {
    if (location === 'path') {
      // Each of these values removes a segment from the URL, which could then match another operation.
      if (/^\.{0,2}$/.test(value)) throw new Error(`Enter a value for the path parameter ${name}. It cannot be empty, "." or "..".`);
      expandedPath = expandedPath.replace(`{${name}}`, () => encodeURIComponent(value));
    } else if (value !== '' && location === 'query') {
      const items = multiple ? value.split('\n').filter((line) => line !== '') : [value];
      items.forEach((item) => query.push(`${encodeURIComponent(name)}=${encodeURIComponent(item)}`));
    } else if (value !== '' && location === 'cookie') {
      // Browsers do not send this header, so it takes effect only in the curl command.
      headers.Cookie = `${headers.Cookie ? `${headers.Cookie}; ` : ''}${name}=${value}`;
    } else if (value !== '') {
      headers[name] = multiple ? value.split('\n').filter((line) => line !== '').join(', ') : value;
    }
  }
  const url = new URL(expandedPath.slice(1), base);
  url.search = query.join('&');
  return { method, url: url.href, headers };
}

function shellQuote(text) {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

// Returns the names of the headers that the browser omits or replaces, such as Cookie and Host.
export function unsentHeaders({ url, headers }) {
  const sent = new Request(url, { headers }).headers;
  return Object.keys(headers).filter((name) => !sent.has(name));
}

export function curl(request) {
  // -N disables output buffering, so that stream elements are printed as they arrive.
  const args = ['curl', '-i', ...(request.streams ? ['-N'] : [])];
  if (request.method !== 'GET') args.push('-X', request.method);
  for (const [name, value] of Object.entries(request.headers)) args.push('-H', shellQuote(value === '' ? `${name};` : `${name}: ${value}`));
  if (request.body !== undefined) args.push('--data-binary', shellQuote(request.body));
  args.push(shellQuote(request.url));
  return args.join(' ');
}
