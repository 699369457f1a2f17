import { el, lazyDetails, paragraph } from './dom.js';

export function resolve(api, node) {
  let found = node;
  while (found && found.$ref) {
    found = found.$ref.slice(2).split('/')
      .reduce((parent, step) => parent && parent[step.replaceAll('~1', '/').replaceAll('~0', '~')], api);
  }
  return found || {};
}

export function typeName(api, schema) {
  if (schema.$ref) return schema.$ref.slice(schema.$ref.lastIndexOf('/') + 1);
  if (schema.anyOf) return schema.anyOf.map((variant) => typeName(api, variant)).join(' or ');
  if (schema.oneOf) return 'one of';
  if (schema.enum) return schema.enum.join(' | ');
  const types = [schema.type || 'any'].flat();
  const named = types.map((type) => {
    if (type === 'array') return `${schema.uniqueItems ? 'set' : 'list'} of ${typeName(api, schema.items || {})}`;
    const values = schema.additionalProperties;
    if (type === 'object' && values && values !== true) return `map of ${typeName(api, values)}`;
    return type;
  }).join(' or ');
  const hints = [schema.format, schema.contentEncoding, schema.pattern].filter(Boolean);
  return hints.length > 0 ? `${named} (${hints.join(', ')})` : named;
}

// Returns the expandable schema inside a schema, unwrapping lists, maps and nullable types.
function nestedSchema(schema) {
  if (schema.$ref || schema.properties || schema.oneOf || schema.allOf) return schema;
  if (schema.items) return nestedSchema(schema.items);
  if (schema.anyOf) return schema.anyOf.map(nestedSchema).find(Boolean);
  const values = schema.additionalProperties;
  return values && values !== true ? nestedSchema(values) : undefined;
}

// Returns a value with the required fields of a schema, for a message whose constructor rejects every generated example.
export function skeleton(api, node, depth = 0) {
  const schema = resolve(api, node);
  const variant = (schema.oneOf || schema.anyOf || schema.allOf || [])[0];
  const type = [schema.type].flat()[0];
  if (depth > 8) return null;
  if (schema.enum) return schema.enum[0];
  if (type === 'array') return [skeleton(api, schema.items, depth + 1)];
  if (variant && !schema.properties) return skeleton(api, variant, depth + 1);
  const fields = Object.entries(schema.properties || {}).filter(([name]) => (schema.required || []).includes(name));
  return { string: '', integer: 0, number: 0, boolean: false }[type]
    ?? Object.fromEntries(fields.map(([name, field]) => [name, skeleton(api, field, depth + 1)]));
}

export function schemaTree(api, schema) {
  const resolved = resolve(api, schema);
  const nested = nestedSchema(resolved);
  const self = nested === resolved ? fieldsOf(api, resolved)
    : el('p', {}, el('span', { class: 'type' }, typeName(api, schema)), nested ? expander(api, nested) : undefined);
  return el('div', { class: 'schema' }, nested === resolved ? paragraph(resolved.description) : undefined, self);
}

function fieldsOf(api, schema) {
  const list = el('dl', { class: 'fields' });
  const parts = [schema, ...(schema.allOf || []).map((part) => resolve(api, part))];
  for (const part of parts) {
    for (const [name, property] of Object.entries(part.properties || {})) {
      list.append(...field(api, name, property, (part.required || []).includes(name)));
    }
    for (const variant of (part.oneOf || []).map((ref) => resolve(api, ref))) {
      for (const [name, property] of Object.entries(variant.properties || {})) {
        list.append(...field(api, name, property, false));
      }
    }
  }
  if (list.childElementCount === 0) list.append(el('dd', { class: 'quiet' }, 'no fields'));
  return list;
}

function field(api, name, property, required) {
  const nested = nestedSchema(property);
  return [
    el('dt', {}, name),
    el('dd', {},
      el('span', { class: 'type' }, typeName(api, property)),
      required ? el('span', { class: 'required' }, ' required') : undefined,
      paragraph(property.description),
      nested ? expander(api, nested) : undefined),
  ];
}

function expander(api, schema) {
  const label = schema.$ref ? typeName(api, schema) : 'fields';
  return lazyDetails({}, el('summary', {}, `Show ${label}`), () => {
    const resolved = resolve(api, schema);
    return [paragraph(resolved.description), resolved.enum ? el('p', {}, resolved.enum.join(', ')) : fieldsOf(api, resolved)]
      .filter(Boolean);
  });
}
