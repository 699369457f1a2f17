// The VitePress configuration. The build script runs it in a temporary folder, with a copy of the Markdown in pages/.
import fs from 'node:fs';
import path from 'node:path';
import { slug } from 'github-slugger';
import { github, linkedFiles, resolveLink } from './github.js';

const { ACTORMESH_JAVADOC, ACTORMESH_SITE_BASE, ACTORMESH_VERSION } = process.env;

/** Returns a sidebar group for each heading of docs/README.md, with an item for each list item that starts with a link. */
function sidebar() {
  const groups = [];
  let group;
  for (const line of fs.readFileSync('pages/docs/README.md', 'utf8').split('\n')) {
    const heading = /^(###?) (.+)/.exec(line);
    const row = /^(?:-|\d+\.) \[(.+?)\]\((.+?)\)/.exec(line);
    if (heading) {
      group = { text: heading[2], items: [], collapsed: heading[1] === '###' };
      (heading[1] === '##' ? groups : groups.at(-1).items).push(group);
    } else if (row) {
      group.items.push({ text: row[1].replaceAll('`', ''), link: resolveLink(row[2], 'docs/README.md') });
    }
  }
  return groups;
}

/** The folders of the packages whose code the site contains. */
const packages = new Set();

const recordPackages = {
  name: 'record-packages',
  generateBundle(options, bundle) {
    // The server bundle only renders the pages.
    if (options.dir.includes('.temp')) return;
    for (const [id, { renderedLength }] of Object.values(bundle).flatMap((chunk) => Object.entries(chunk.modules ?? {}))) {
      const folder = /^\/.*node_modules\/(@[^/]+\/)?[^/]+/.exec(id);
      if (folder && renderedLength > 0) packages.add(folder[0]);
    }
  },
};

/** Returns the entry of libraries.json, from which a release completes its SBOM. */
function library(folder) {
  const { name, version, license } = JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8'));
  return { name, version, license };
}

export default {
  title: ACTORMESH_VERSION ? `Actormesh ${ACTORMESH_VERSION}` : 'Actormesh',
  description: 'A service mesh without sidecars for Java',
  base: ACTORMESH_SITE_BASE,
  srcDir: 'pages',
  metaChunk: true,
  ignoreDeadLinks: 'localhostLinks',
  // The empty icon prevents a request for /favicon.ico.
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: {
    html: false,
    attrs: { disable: true },
    anchor: { slugify: slug },
    // Shiki has no grammars for these languages.
    languages: ['haproxy', 'hocon', 'promql'].map((name) => ({ name, scopeName: `source.${name}`, patterns: [] })),
    config: github,
  },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/README', activeMatch: '^/docs/' },
      { text: 'Samples', link: '/samples/README' },
      // The target attribute makes the client-side router ignore the link.
      ...(ACTORMESH_JAVADOC ? [{ text: 'Javadoc', link: '/api/index.html', target: '_self' }] : []),
      { text: 'Changelog', link: '/CHANGELOG' },
      { text: 'Contributing', link: '/CONTRIBUTING' },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: 'local', options: { detailedView: true, miniSearch: { searchOptions: { combineWith: 'AND' } } } },
  },
  // The search index is a single large chunk, which is loaded on the first search.
  vite: { build: { chunkSizeWarningLimit: 4096 }, plugins: [recordPackages] },
  buildEnd({ outDir }) {
    const mermaid = 'node_modules/@mermaid-js/tiny';
    const files = [...linkedFiles, ['mermaid/mermaid.js', `${mermaid}/dist/mermaid.tiny.js`], ['mermaid/LICENSE', `${mermaid}/LICENSE`]];
    for (const [target, source] of files) fs.cpSync(source, path.join(outDir, target));
    fs.writeFileSync(path.join(outDir, 'libraries.json'), JSON.stringify([...packages, mermaid].sort().map(library), null, 2));
  },
};
