// The parts that several pages use. Strings enter the document only as text nodes.
import { isSecret, relations, store, stored } from './api.js';

export const byId = id => document.getElementById(id);

/** Creates an element from a name with optional classes, such as "td.number", and its attributes and children. */
export function element(selector, ...children) {
  const [name, ...classes] = selector.split('.');
  const node = /^(svg|svg:a|g|path|rect|text|title)$/.test(name)
    ? document.createElementNS('http://www.w3.org/2000/svg', name.replace('svg:', ''))
    : document.createElement(name);
  node.classList.add(...classes);
  const attributes = children[0]?.constructor === Object ? children.shift() : {};
  Object.entries(attributes).forEach(([key, value]) => node.setAttribute(key, value));
  node.append(...children.flat().filter(child => child || child === 0));
  return node;
}

// Unlike the attribute "disabled", aria-disabled lets a button keep the keyboard focus.
export const enable = (node, enabled) => node.setAttribute('aria-disabled', !enabled);

/** Sets the action of a button. Unless the action is repeatable, a double click counts once. */
export function onClick(node, action, repeatable = false) {
  node.addEventListener('click', ({ detail }) =>
    node.ariaDisabled !== 'true' && (repeatable || detail < 2) && action());
  return node;
}
export const button = (label, action, repeatable) => onClick(element('button', label), action, repeatable);
export const card = (title, ...children) => element('section.card', element('h2', title), ...children);

export const number = value => Number(value).toLocaleString('en', { maximumFractionDigits: value < 10 ? 2 : 0 });
export const count = (value, noun) => `${number(value)} ${noun}${Number(value) === 1 ? '' : 's'}`;
export const duration = millis => millis < 1000 ? `${number(millis)} ms` : `${number(millis / 1000)} s`;
export function size(bytes) {
  const unit = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), 4);
  return `${number(bytes / 1024 ** unit)} ${['B', 'KB', 'MB', 'GB', 'TB'][unit]}`;
}
export const shorten = (text, length) => text.length > length ? `${text.slice(0, length - 1)}…` : text;

const CELL_CHARS = 300;

/** Returns the start of a text, with a button that shows all of it if it is long. */
function expandable(text, title) {
  if (text.length <= CELL_CHARS) return text;
  const show = () => {
    byId('value-title').textContent = title;
    byId('value-text').textContent = text;
    byId('value').showModal();
  };
  return [onClick(element('button.small', 'Show all'), show), shorten(text, CELL_CHARS)];
}
onClick(byId('value-close'), () => byId('value').close());

/** Creates a table. A column is {name, numeric, format}, and a row is an array of strings and nulls. */
export function table(columns, rows, nullText = '') {
  const align = column => column.numeric ? '.number' : '';
  const cell = (value, column) => value === null
    ? element(`td.muted${align(column)}`, element('i', nullText))
    : element(`td${align(column)}`, expandable(column.format?.(value) ?? value, column.name));
  return element('table',
    element('thead', element('tr', columns.map(column => element(`th${align(column)}`, column.name)))),
    element('tbody', rows.map(row => element('tr', row.map((value, i) => cell(value, columns[i]))))));
}

/** Creates a table for the rows of one of the console's queries. A label such as "Age:micros" selects a format. */
export function report(rows) {
  if (!rows.length) return element('p.muted', 'None.');
  const formats = { number, size, micros: value => duration(value / 1000) };
  const columns = Object.keys(rows[0]).map(label => label.split(':'))
    .map(([name, format]) => ({ name, numeric: format, format: formats[format] }));
  return table(columns, rows.map(Object.values));
}

/** Replaces the content of a node, unless the user is selecting its text or using one of its controls. */
export function update(node, ...children) {
  const selecting = !getSelection().isCollapsed && getSelection().containsNode(node, true);
  const focused = node.contains(document.activeElement) && document.activeElement !== node;
  if (!selecting && !focused) node.replaceChildren(...children);
}

export const scroller = (label, ...children) =>
  element('div.scroller', { tabindex: 0, role: 'group', 'aria-label': label }, ...children);

export const errorBox = error => element('div.error', { role: 'alert' },
  element('strong', error.message), error.state && element('span.muted', ` SQLSTATE ${error.state}`),
  error.detail && element('div', error.detail), error.hint && element('div', `Hint: ${error.hint}`),
  error.context && element('div', `Where: ${error.context}`),
  error.statement && element('div.muted', error.statement));

const MODE = 'text/x-pgsql';
const KEYWORDS = CodeMirror.resolveMode(MODE).keywords;
['id', 'name'].forEach(word => delete KEYWORDS[word]);

/** Returns the completions at the cursor: the columns of the tables that the text names, tables, and key words. */
function completions(editor, tables, automatic) {
  const to = editor.getCursor();
  const [, qualifier, prefix] = editor.getLine(to.line).slice(Math.max(0, to.ch - 200), to.ch)
    .match(/(?:(\w+|"[^"]+")\.)?(\w*)$/);
  const same = (a, b) => a?.toLowerCase() === b.toLowerCase();
  const words = editor.getValue().match(/\w+|"[^"]+"/g)?.filter(word => !same(word, 'as')) ?? [];
  const used = tables.filter(({ name }) => words.some((word, i) =>
    same(word, name) && (!qualifier || same(word, qualifier) || same(words[i + 1], qualifier))));
  const names = [
    ...used.flatMap(({ columns }) => JSON.parse(columns) ?? []),
    ...tables.flatMap(({ schema, name }) => !qualifier ? [name, schema] : same(qualifier, schema) ? [name] : []),
    ...qualifier || automatic ? [] : Object.keys(KEYWORDS).map(word => word.toUpperCase())];
  const list = [...new Set(names)].filter(name => same(name.replace(/^"/, '').slice(0, prefix.length), prefix));
  const complete = Object.hasOwn(KEYWORDS, prefix.toLowerCase()) || list.some(name => same(name, prefix));
  const quiet = automatic && (complete || (!qualifier && prefix.length < 3));
  return { list: quiet ? [] : list.slice(0, 100), from: { line: to.line, ch: to.ch - prefix.length }, to };
}

export function sqlEditor(id, label, placeholder, submit) {
  let tables = [];
  const complete = automatic => {
    // In a list that has opened by itself, Enter starts a line, unless the user has moved to an entry.
    let chosen = !automatic;
    const move = lines => (_, list) => {
      chosen = true;
      list.moveFocus(lines);
    };
    const Enter = (_, list) => chosen ? list.pick() : (list.close(), editor.execCommand('newlineAndIndent'));
    const extraKeys = { Enter, Up: move(-1), Down: move(1) };
    editor.showHint({ completeSingle: false, extraKeys, hint: () => completions(editor, tables, automatic) });
  };
  const editor = CodeMirror(byId(id), {
    value: stored(id) ?? '',
    mode: MODE, lineNumbers: true, lineWrapping: true, placeholder, screenReaderLabel: label,
    // Tab moves the focus, so that the editor does not trap the keyboard.
    extraKeys: {
      Tab: false, 'Shift-Tab': false, 'Ctrl-Enter': submit, 'Cmd-Enter': submit, 'Ctrl-Space': () => complete(false),
    },
  });
  editor.loadSchema = () => relations().then(rows => { tables = rows; }, () => {});
  editor.on('inputRead', (_, change) => change.origin === '+input'
    && !/string|comment/.test(editor.getTokenAt(editor.getCursor()).type) && complete(true));
  editor.on('change', () => {
    clearError(editor);
    store(id, isSecret(editor.getValue()) ? '' : editor.getValue());
  });
  return editor;
}

export const clearError = editor => editor.getAllMarks().forEach(mark => mark.clear());

/** Returns the start and end of an error in a statement, or null if the error has no position. */
function locate(error, text, prefix) {
  // The lines of a DO block count from the quote that starts its body.
  const blockLine = error.context?.match(/function "?inline_code_block"? (?:near )?line (\d+)[^\n]*$/)?.[1];
  if (blockLine && /^do\b/i.test(text)) {
    const body = text.search(/[$']/);
    const lines = text.slice(body).split('\n').slice(0, blockLine);
    const end = body + lines.join('\n').length;
    return [end - lines.at(-1).trimStart().length, end];
  }
  if (!error.line) return null;
  const lines = (prefix + text).split('\n').slice(0, error.line);
  lines.push([...lines.pop()].slice(0, error.column - 1).join('')); // The column counts code points.
  const index = Math.max(0, Math.min(lines.join('\n').length - prefix.length, text.length - 1));
  return [index, index + text.slice(index).match(/^(\w+|"[^"]*"|[^])/u)[0].length];
}

/** Marks a statement, which was sent after a prefix such as "EXPLAIN ", and underlines the position of its error. */
export function markError(editor, error, { text, offset }, prefix = '') {
  if (!text || !editor.getValue().startsWith(text, offset)) return; // The script has been edited.
  const mark = (range, className) => {
    const [from, to] = range.map(position => editor.posFromIndex(offset + position));
    editor.markText(from, to, { className, attributes: { title: error.message } });
    editor.scrollIntoView(from);
    return from;
  };
  mark([0, text.length], 'error-statement');
  const range = locate(error, text, prefix);
  const from = range && mark(range, 'error-position');
  // Without its selection, the next Run would run the whole script.
  if (from && !editor.somethingSelected()) editor.setCursor(from);
}
