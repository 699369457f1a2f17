// A markdown-it plugin that renders Markdown written for GitHub. VitePress compiles each page as a Vue template, so raw
// HTML is disabled: <name> is text, and only comments, <br> and <img> are recognized.
import fs from 'node:fs';
import path from 'node:path';

const EXTERNAL = /^([a-z][a-z0-9+.-]*:|\/\/)/i;

/** The repository files that pages link to: the path in the site, mapped to the source file. */
export const linkedFiles = new Map();

/** Returns the site path for a link on the given page, or null for a folder without a page. Throws if the target is missing. */
export function resolveLink(href, page) {
  if (EXTERNAL.test(href) || href.startsWith('#')) return href;
  const [, target, fragment] = /^([^#]*)(.*)/.exec(href);
  const file = path.join(target.startsWith('/') ? '.' : path.dirname(page), decodeURI(target));
  const source = path.join(process.env.ACTORMESH_ROOT, file);
  if (file.startsWith('..') || !fs.existsSync(source)) {
    throw new Error(`Broken link in ${page}: ${href} is not in the repository.`);
  }
  const isFolder = fs.statSync(source).isDirectory();
  const markdown = isFolder ? path.join(file, 'README.md') : file;
  if (markdown === 'README.md') return `/${fragment}`;
  if (fs.existsSync(path.join('pages', markdown))) return `/${markdown}${fragment}`;
  if (isFolder) return null;
  // The .txt suffix makes browsers display a source file instead of downloading it.
  const copy = `files/${file}${/\.(png|svg|jpe?g|gif|webp|pdf)$/.test(file) ? '' : '.txt'}`;
  linkedFiles.set(copy, source);
  return `/${encodeURI(copy)}`;
}

function inlineHtml(state, silent) {
  if (state.src[state.pos] !== '<') return false;
  const match = /^<(?:!--[^]*?--|(br|img)((?:\s+\w+="[^"]*")*)\s*\/?)>/.exec(state.src.slice(state.pos));
  if (!match) return false;
  if (!silent && match[1] === 'br') state.push('hardbreak', 'br', 0);
  if (!silent && match[1] === 'img') {
    const image = state.push('image', 'img', 0);
    image.attrs = [['alt', '']];
    for (const [, name, value] of match[2].matchAll(/(\w+)="([^"]*)"/g)) image.attrSet(name, value);
    image.children = [Object.assign(new state.Token('text', '', 0), { content: image.attrGet('alt') })];
  }
  state.pos += match[0].length;
  return true;
}

function rewriteLinks({ tokens, env }) {
  for (const { children } of tokens) {
    children?.forEach((token, index) => {
      const page = env.relativePath;
      if (token.type === 'link_open') {
        const href = resolveLink(token.attrGet('href'), page);
        if (href) token.attrSet('href', href);
        else token.type = children.slice(index).find(({ type }) => type === 'link_close').type = 'text';
      } else if (token.type === 'image' && !EXTERNAL.test(token.attrGet('src'))) {
        // Vite bundles the images, so each one must be in the copy of the pages.
        const file = path.join(path.dirname(page), decodeURI(token.attrGet('src')));
        fs.cpSync(path.join(process.env.ACTORMESH_ROOT, file), path.join('pages', file), { force: false });
      }
    });
  }
}

function taskLists({ tokens }) {
  tokens.forEach((token, index) => {
    const text = token.type === 'list_item_open' && tokens[index + 2]?.children?.[0];
    if (text?.type === 'text') text.content = text.content.replace(/^\[ \] /, '☐ ').replace(/^\[x\] /i, '☑ ');
  });
}

export function github(md) {
  md.disable('emoji');
  md.inline.ruler.push('inline_html', inlineHtml);
  md.core.ruler.push('rewrite_links', rewriteLinks);
  md.core.ruler.push('task_lists', taskLists);

  const { rules } = md.renderer;
  // Vue would evaluate {{ … }} as an expression.
  for (const type of ['text', 'code_inline']) {
    const render = rules[type];
    rules[type] = (...args) => render(...args).replaceAll('{', '&#123;');
  }
  const { fence } = rules;
  rules.fence = (tokens, index, ...rest) =>
    tokens[index].info.trim() === 'mermaid'
      ? `<MermaidDiagram source="${encodeURIComponent(tokens[index].content)}" />`
      : fence(tokens, index, ...rest);
}
