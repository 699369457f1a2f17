// Converts the form's values to an HTTP request and to the equivalent curl command.

export function build(base, method, path, values) {
  let expandedPath = path;
  const query = [];
  const headers = {};
  for (const { location, name, value, multiple } of values) {
    if (location === 'path') {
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

export function curl(request) {
  // -N disables output buffering, so that stream elements are printed as they arrive.
  const args = ['curl', '-i', ...(request.streams ? ['-N'] : [])];
  if (request.method !== 'GET') args.push('-X', request.method);
  for (const [name, value] of Object.entries(request.headers)) args.push('-H', shellQuote(`${name}: ${value}`));
  if (request.body !== undefined) args.push('--data-binary', shellQuote(request.body));
  args.push(shellQuote(request.url));
  return args.join(' ');
}
