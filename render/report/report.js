"use strict";

// This script draws the tables of the page from the value in the element `data`, which report.go describes.
//
// What is shown is in the address, so that it can be linked: `view` is one of views, `image` and `cell` name what it
// is about, `with` a second cell, `select` filters cells by axis values, `find` filters rows, and `columns=cells`
// gives each cell a column. `path` and `at` are the value that is explained, and its column.

const data = JSON.parse(document.getElementById("data").textContent);
const sources = new Map(data.files.map((file) => [file.path, file.text.split("\n")]));
const views = { differences: "Differences", config: "Configs", fragments: "Fragments" };
if (data.from) views.changes = `Changes ${data.changes.length}`;
const hints = {
  differences: "Choose a value to see the lines that set it.",
  config: "Choose a line to see where it comes from.",
  fragments: "A number says how many lines come from the file. Choose it to read the file.",
};
const legend = [
  ["✓", "is in all of these configs"], ["–", "is in none of them"], ["3/6", "is in 3 of these 6 configs"],
  ["2 values", "these configs differ"], ["empty", "this axis makes no difference"],
];
if (data.from) legend.push(["◥", `changed since ${data.from}`]);
const element = (id) => document.getElementById(id);
const count = (n, what) => `${n} ${what}${n === 1 ? "" : "s"}`;

// make returns an element, such as `p.empty`. Attributes that are false or missing are left out.
function make(name, attributes = {}, ...children) {
  const [tag, ...classes] = name.split(".");
  const made = document.createElement(tag);
  made.classList.add(...classes);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith("on")) made.addEventListener(key.slice(2), value);
    else if (value !== false && value !== undefined) made.setAttribute(key, value === true ? "" : value);
  }
  made.append(...children.flat(Infinity).filter((child) => child !== undefined));
  return made;
}

// ---- The address

const place = () => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

// link returns the address with some changes; an empty value removes a name.
function link(changes) {
  const kept = Object.entries({ ...place(), ...changes }).filter(([, value]) => value);
  return "#" + new URLSearchParams(kept);
}

// shown returns what the address asks for: the view, the image, and the cells that are selected.
function shown() {
  const at = place();
  const named = at.image ?? at.cell?.split("_")[0];
  const image = data.images.find((candidate) => candidate.name === named) ?? data.images[0];
  const only = {};
  let axis;
  for (const piece of at.select?.split(",") ?? []) {
    const [name, value] = piece.split("=");
    if (value !== undefined) axis = name;
    (only[axis] ??= []).push(value ?? name);
  }
  const isSelected = (cell) =>
    image.axes.every(({ name, values }, i) => !only[name] || only[name].includes(values[cell.at[i]]));
  const view = at.view in views ? at.view : at.cell || image.cells.length === 1 ? "config" : "differences";
  return { ...at, view, image, only, cells: image.cells.filter(isSelected) };
}

// ---- Sets of cells

const axesThatVary = (image, cells) =>
  image.axes.map((_, i) => i).filter((i) => cells.some((cell) => cell.at[i] !== cells[0].at[i]));

// subsets returns all sets of some axes, small ones first.
function subsets(axes) {
  let sets = [[]];
  for (const axis of axes) sets = [...sets, ...sets.map((set) => [...set, axis])];
  const order = (set) => set.reduce((sum, axis) => sum * 32 + axis + 1, 0);
  return sets.sort((a, b) => a.length - b.length || order(a) - order(b));
}

// decider returns a function that finds the smallest set of axes that decides a row: cells with the same values on
// these axes have the same text.
function decider(image, cells) {
  const sets = subsets(axesThatVary(image, cells)).map((axes) => ({
    axes,
    groups: cells.map((cell) => axes.reduce((sum, axis) => sum * image.axes[axis].values.length + cell.at[axis], 0)),
  }));
  return (row, textOf) => {
    const byValue = row.values.map(textOf);
    const texts = cells.map((cell) => byValue[row.cells[cell.index]]);
    return sets.find(({ groups }) => {
      const first = [];
      return groups.every((group, i) => (first[group] ??= texts[i]) === texts[i]);
    }).axes;
  };
}

// describe says by their axes which of all cells some are, as in `arch=arm64, channel=beta|edge`, or names them.
function describe(image, cells, all) {
  const words = [];
  let rest = all;
  for (const i of axesThatVary(image, all)) {
    const { name, values } = image.axes[i];
    const used = new Set(cells.map((cell) => cell.at[i]));
    const left = rest.filter((cell) => used.has(cell.at[i]));
    if (left.length === rest.length) continue;
    rest = left;
    words.push(`${name}=${values.filter((_, k) => used.has(k)).join("|")}`);
  }
  if (rest.length === cells.length) return words.join(", ");
  const more = cells.length > 6 ? ` and ${cells.length - 6} more` : "";
  return cells.slice(0, 6).map((cell) => cell.slug).join(", ") + more;
}

// ---- The grid

const mostColumns = 200;

// columnsOf returns the columns of a grid: the values of each axis, or the cells. The last of the heads is its own.
function columnsOf({ image, cells, columns }) {
  const axes = axesThatVary(image, cells);
  if ((columns === "cells" && cells.length <= mostColumns) || axes.length === 0) {
    const heads = (cell) => axes.map((i) => image.axes[i].values[cell.at[i]]);
    return cells.map((cell) => ({ id: cell.slug, cells: [cell], heads: axes.length ? heads(cell) : [cell.slug] }));
  }
  return axes.flatMap((axis) => {
    const { name, values } = image.axes[axis];
    const all = values.map((value, k) => ({
      id: `${name}=${value}`, axis, heads: [name, value], cells: cells.filter((cell) => cell.at[axis] === k),
    }));
    return all.filter((column) => column.cells.length > 0);
  });
}

// startsGroup reports whether a column has another first head than the one before it.
const startsGroup = (columns, i) => i === 0 || columns[i].heads[0] !== columns[i - 1].heads[0];

// headRows returns the head of a grid, in which neighbors share what they have in common.
function headRows(columns, corner) {
  const levels = columns[0].heads.length;
  const key = (column, level) => column.heads.slice(0, level + 1).join("\n");
  const rows = columns[0].heads.map((_, level) => {
    const row = make("tr");
    const own = level === levels - 1;
    for (let i = 0, end; i < columns.length; i = end) {
      end = i + 1;
      while (!own && end < columns.length && key(columns[end], level) === key(columns[i], level)) end++;
      const title = own && `${columns[i].id}: ${count(columns[i].cells.length, "config")}`;
      const head = make("th", { scope: own ? "col" : "colgroup", colspan: end - i, title }, columns[i].heads[level]);
      head.classList.toggle("first", startsGroup(columns, i));
      row.append(head);
    }
    return row;
  });
  rows[0].prepend(make("th.corner", { rowspan: levels, scope: "col" }, corner));
  return rows;
}

// changedCells returns the positions of the cells in which a path, or something below it, is not what it was.
function changedCells({ changes }, path) {
  const isIn = (change) => change.path.startsWith(path) && /^([.[]|$)/.test(change.path.slice(path.length));
  return new Set(changes.filter(isIn).flatMap((change) => change.cells));
}

/**
 * Returns a label for each of texts that is short enough for a cell of the grid. Of a long text it keeps the part
 * around its first difference from the most similar other text, so that no two values of a row read the same.
 * @param {string[]} texts the distinct values of a row
 * @returns {Map<string, string>}
 */
function abbreviate(texts) {
  const maxLength = 40, context = 10;
  const sorted = texts.toSorted().map((text) => [...text]); // the most similar text is a neighbor
  return new Map(sorted.map((letters, i) => {
    /** @param {string[]} other */
    const commonWith = (other = []) => [...letters, ""].findIndex((letter, k) => letter !== other[k]);
    const common = Math.max(commonWith(sorted[i - 1]), commonWith(sorted[i + 1]));
    const from = common < maxLength - context ? 0 : Math.max(0, Math.min(common - context, letters.length - maxLength));
    const to = from + maxLength;
    const label = (from > 0 ? "…" : "") + letters.slice(from, to).join("") + (to < letters.length ? "…" : "");
    return [letters.join(""), label];
  }));
}

// gridCell returns what a row has in a column: the value, or how many cells have it, or how many values there are.
function gridCell(row, column, colors, labels) {
  const byText = Map.groupBy(column.cells, (cell) => row.values[row.cells[cell.index]].text);
  const [text, ...others] = [...byText.keys()].filter((candidate) => candidate !== "");
  const color = `v${colors.indexOf(text) % 6}`;
  const cell = (kind, content) => make(`td.${kind}`, { tabindex: -1, title: text }, content);
  if (text === undefined) return cell("none", "–");
  const all = column.cells.length;
  const some = byText.has("") && `${all - byText.get("").length}/${all}`;
  if (row.lines) {
    const lines = [text, ...others].map(Number).sort((a, b) => a - b);
    const range = others.length > 0 ? `${lines[0]}–${lines.at(-1)}` : text;
    return some ? cell("some.v0", `${range} in ${some}`) : cell("v0", range);
  }
  if (others.length > 0) return cell("some.v4", `${others.length + 1} values`);
  return some ? cell(`some.${color}`, some) : cell(color, labels.get(text));
}

// pathHead returns a path with its telling part first, such as `frr` and `os.packages.install`.
function pathHead({ path, name }) {
  const short = name.replace(/^\./, "").replace(/^\[(.*?)\]\.?/s, "$1 ").trim();
  return [make("b", {}, short), make("span", {}, path.slice(0, path.length - name.length))];
}

function gridRow(row, columns, axes, changed = new Set()) {
  const colors = [...new Set(row.values.map((value) => value.text))].filter((text) => text !== "");
  const labels = abbreviate(colors);
  const head = row.lines ? [make("b", {}, row.path), make("span", {}, row.note)] : pathHead(row);
  const cells = columns.map((column, i) => {
    const blank = column.axis !== undefined && axes.length > 0 && !axes.includes(column.axis);
    const cell = blank ? make("td") : gridCell(row, column, colors, labels);
    cell.classList.toggle("first", startsGroup(columns, i));
    if (!blank && column.cells.some((one) => changed.has(one.index))) {
      cell.classList.add("changed");
      cell.append(make("span.hidden", {}, " changed"));
    }
    return cell;
  });
  const first = make("th", { scope: "row", title: row.path }, make("div", {}, head));
  return make("tr", { "data-path": row.path }, first, cells);
}

// fits reports whether a text has all words of the search.
function fits({ find = "" }, text) {
  return find.toLowerCase().split(/\s+/).every((word) => text.toLowerCase().includes(word));
}

// sectionsOf returns rows grouped by the axes that decide them. What is the same in all selected cells comes first, and
// what only names make different comes last; both are folded.
function sectionsOf(now, rows) {
  const { image, cells } = now;
  const decide = decider(image, cells);
  const sections = new Map();
  for (const row of rows) {
    if (!fits(now, [row.path, ...row.values.map((value) => value.text)].join("\n"))) continue;
    const axes = decide(row, (value) => value.text);
    const changed = changedCells(image, row.path);
    if (now.changed && !cells.some((cell) => changed.has(cell.index))) continue;
    const names = axes.map((i) => image.axes[i].name).join(", ").replace(/, ([^,]*)$/, " and $1");
    let title = row.filled ? "differ only through ${...}" : `decided by ${names}`;
    if (axes.length === 0) title = `the same in all ${cells.length} configs`;
    const order = axes.length * (row.filled ? 1e9 : 1e6) + axes.reduce((sum, axis) => sum * 10 + axis, 0);
    if (!sections.has(title)) sections.set(title, { title, order, folded: row.filled || order === 0, rows: [] });
    sections.get(title).rows.push({ row, axes, changed });
  }
  return [...sections.values()].sort((a, b) => a.order - b.order);
}

// sectionBody returns a section as a part of a table that opens and closes.
function sectionBody(section, columns, closed) {
  const body = make(closed ? "tbody.closed" : "tbody");
  const toggle = (event) => {
    const isClosed = body.classList.toggle("closed");
    event.currentTarget.setAttribute("aria-expanded", !isClosed);
  };
  const button = make("button", { type: "button", "aria-expanded": String(!closed), onclick: toggle },
    section.title, make("small", {}, ` ${section.rows.length}`));
  body.append(make("tr.section", {}, make("th", { scope: "rowgroup", colspan: columns.length + 1 }, button)));
  body.append(...section.rows.map(({ row, axes, changed }) => gridRow(row, columns, axes, changed)));
  return body;
}

// setWidths makes each column as wide as its texts, or all a bit narrower where that is too much. Many columns share
// the width of the page: heads that do not fit are turned, and of values that do not fit only the colors are left.
function setWidths(table) {
  const heads = Array.from(table.querySelectorAll("thead [title]"), (head) => head.textContent.length);
  const texts = heads.map(() => 0); // the length of the longest value of each column
  const room = document.body.clientWidth - 40;
  const share = (room - 260) / heads.length;
  for (const row of table.rows) {
    const cells = [...row.querySelectorAll("td, thead th:not(.corner)")];
    const lengths = cells.map((cell) => cell.firstChild?.textContent.length ?? 0);
    row.classList.toggle("long", cells.some((cell, i) => lengths[i] * 8 + 3 > cell.colSpan * share));
    if (cells[0]?.matches("td")) lengths.forEach((length, i) => { texts[i] = Math.max(texts[i], length); });
  }
  const isNarrow = share < 45; // pixels
  const width = (head, i) => Math.max(head * 9, Math.min(texts[i], 15) * 7.5) + 16;
  const widths = isNarrow ? [260, ...heads.map(() => share)] : [370, ...heads.map(width)];
  const sum = widths.reduce((a, b) => a + b);
  table.style.width = `${Math.min(sum, sum * 0.85 < room - 370 ? room - 370 : room)}px`; // 370 for the explanation
  table.classList.toggle("narrow", isNarrow);
  const columns = widths.map(() => make("col"));
  columns.forEach((column, i) => { column.style.width = `${(100 * widths[i]) / sum}%`; });
  table.prepend(make("colgroup", {}, columns));
}

// grid returns a table. explain(row, column) is called when a value is chosen.
function grid(columns, corner, bodies, rows, explain) {
  const table = make("table.grid", { role: "grid" }, make("thead", {}, headRows(columns, corner)), bodies);
  setWidths(table);
  const choose = (event) => {
    const cell = event.target.closest("td[tabindex]");
    if (!cell) return;
    const path = cell.parentElement.dataset.path;
    const column = columns[cell.cellIndex - 1];
    mark(cell, path, column.id);
    explain(rows.find((row) => row.path === path), column);
  };
  table.addEventListener("focusin", choose);
  table.addEventListener("keydown", move);
  return table;
}

// mark makes a value or a line the one that is explained, that the address names, and that TAB leads to.
function mark(cell, path, at) {
  history.replaceState(null, "", link({ path, at }));
  for (const old of element("view").querySelectorAll("[tabindex='0']")) {
    old.removeAttribute("aria-selected");
    old.tabIndex = -1;
  }
  cell.setAttribute("aria-selected", "true");
  cell.tabIndex = 0;
}

const arrows = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

// move goes to the next value in the direction of an arrow key.
function move(event) {
  const [down, right] = arrows[event.key] ?? [];
  const cell = event.target.closest("[tabindex]");
  if (down === undefined || !cell || event.target.closest("button")) return;
  event.preventDefault();
  const rows = [...event.currentTarget.querySelectorAll("tbody:not(.closed) > tr")];
  let y = rows.indexOf(cell.closest("tr")) + down;
  let x = cell.cellIndex + right;
  while (rows[y] && !rows[y].cells[x]?.hasAttribute("tabindex")) {
    if (right && !rows[y].cells[x]) return;
    y += down;
    x += right;
  }
  rows[y]?.cells[x]?.focus();
}

// whyEmpty says why there are no differences, and where the configs have what the search looks for.
function whyEmpty(now) {
  if (!now.find) return `These configs do not differ${now.changed ? " in what changed" : ""}.`;
  const what = now.changed ? "differs and changed" : "differs";
  const found = new Set(data.lines.filter(({ path, text }) => fits(now, `${path}\n${text}`)));
  const lineIn = (cell) => linesOf(cell).find((line) => found.has(line));
  const cells = now.cells.filter(lineIn);
  if (cells.length === 0) return "Nothing fits the search.";
  const cell = cells[0].slug;
  const href = link({ view: "config", cell, with: "", path: lineIn(cells[0]).path, at: cell });
  const text = `Nothing that ${what} fits the search, but a line in ${count(cells.length, "config")} does, first in `;
  return [text, make("a", { href }, cell)];
}

function drawDifferences(now) {
  const sections = sectionsOf(now, now.image.rows);
  const total = sections.reduce((sum, { order, rows }) => sum + (order > 0 ? rows.length : 0), 0);
  const columns = columnsOf(now);
  let open = 0; // how many rows are to be seen at first: not many more than a hundred
  const isClosed = ({ folded, order, rows }) => {
    const isFirst = open === 0 && order > 0;
    const isWanted = now.find || now.changed || isFirst || (folded && rows.some(({ changed }) => changed.size > 0));
    const closed = !isWanted && (folded || open + rows.length > 100);
    if (!closed) open += rows.length;
    return closed;
  };
  const corner = `${count(total, "difference")} between ${count(now.cells.length, "config")}`;
  if (total === 0) return make("p.empty", {}, whyEmpty(now));
  return grid(columns, corner, sections.map((section) => sectionBody(section, columns, isClosed(section))),
    now.image.rows, explainValue);
}

// rowOf returns a row with the number of lines that a document brings to each cell.
function rowOf(document, cells) {
  const { path, reason, idle, lines } = document;
  const numbers = [...new Set(lines)];
  const applies = cells.some((cell) => lines[cell.index] >= 0);
  const remark = !applies ? "applies to none of these · " : idle ? "changes nothing · " : "";
  return {
    path, lines: true, note: remark + reason, file: document.file,
    values: numbers.map((number) => ({ text: number < 0 ? "" : String(number) })),
    cells: lines.map((number) => numbers.indexOf(number)),
  };
}

function drawFragments(now) {
  const decide = decider(now.image, now.cells);
  const columns = columnsOf(now);
  const all = now.image.documents.map((document) => rowOf(document, now.cells));
  const rows = all.filter((row) => fits(now, `${row.path} ${row.note}`));
  const body = rows.map((row) => gridRow(row, columns, decide(row, (value) => value.text !== "")));
  const read = (row) => showWhy(row.path, row.note, make("pre", {}, data.files[row.file]?.text ?? ""));
  return grid(columns, "Lines that each file brings", [make("tbody", {}, body)], rows, read);
}

// ---- Configs

const linesOf = (cell) => cell.parts.flatMap((part) => data.parts[part]).map((line) => data.lines[line]);

// align pairs the lines of two configs. A line that only one has stands beside one that only the other has, or alone.
function align(a, b) {
  const longest = Array.from({ length: a.length + 1 }, () => new Uint32Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--) {
    for (let k = b.length - 1; k >= 0; k--) {
      const without = Math.max(longest[i + 1][k], longest[i][k + 1]);
      longest[i][k] = a[i].text === b[k].text ? longest[i + 1][k + 1] + 1 : without;
    }
  }
  const pairs = [];
  let [i, k, open] = [0, 0, 0]; // open is the first pair of the difference that is being read
  while (i < a.length || k < b.length) {
    if (i < a.length && k < b.length && a[i].text === b[k].text) {
      pairs.push([a[i++], b[k++]]);
      open = pairs.length;
    } else if (k === b.length || (i < a.length && longest[i + 1][k] >= longest[i][k + 1])) {
      pairs.push([a[i++], undefined]);
    } else {
      const alone = pairs.findIndex((pair, at) => at >= open && !pair[1]);
      if (alone < 0) pairs.push([undefined, b[k++]]);
      else pairs[alone][1] = b[k++];
    }
  }
  return pairs;
}

const placeOf = ({ file, line }) => (file < 0 ? "" : `${data.files[file].path}:${line}`);

function configLine(line, cell, differs) {
  if (!line) return make("td.gone");
  const at = placeOf(line);
  const choose = (event) => {
    mark(event.currentTarget, line.path, cell.slug);
    showWhy(line.path, cell.slug, line.story < 0 ? make("p.place", {}, at) : storyOf(line.story));
  };
  const attributes = { tabindex: -1, title: at, "data-path": line.path, "data-cell": cell.slug, onfocusin: choose };
  return make(differs ? "td.differs" : "td", attributes, line.text);
}

function drawConfig(now) {
  const bySlug = (slug) => now.image.cells.find((cell) => cell.slug === slug);
  const cells = [bySlug(now.cell) ?? now.cells[0] ?? now.image.cells[0], bySlug(now.with)].filter(Boolean);
  const picker = (name, label, cell, none) => make("label", {}, label, make("select", {
    onchange: (event) => { location.hash = link({ view: "config", [name]: event.target.value }); },
  }, none ? make("option", { value: "" }, none) : undefined,
  now.image.cells.map(({ slug }) => make("option", { value: slug, selected: slug === cell?.slug }, slug))));
  const [a, b] = cells.map(linesOf);
  const pairs = b ? align(a, b) : a.map((line) => [line]);
  const rows = pairs.map((pair) => {
    const differs = pair.length > 1 && pair[0]?.text !== pair[1]?.text;
    const at = b ? undefined : make("td.place", {}, placeOf(pair[0]));
    return make("tr", {}, pair.map((line, i) => configLine(line, cells[i], differs)), at);
  });
  const heads = [...cells.map(({ slug }) => slug), ...(b ? [] : ["written in"])];
  const head = make("tr", {}, heads.map((text) => make("th", { scope: "col" }, text)));
  return make("div", {},
    make("p.pickers", {}, picker("cell", "Config ", cells[0]), picker("with", "beside ", cells[1], "no other")),
    make("table.config", { onkeydown: move }, make("thead", {}, head), make("tbody", {}, rows)));
}

// drawChanges shows what `tailor diff` prints, with the colors that a terminal would have. A path leads to its config.
function drawChanges() {
  const texts = data.changes.flatMap(({ text, cell, path }) => {
    const parts = text.split(/\x1b\[(\d+)m/); // a text, the color of the next one, that text, and so on
    const href = (i) => i === 2 && path !== "" && link({ view: "config", image: "", cell, with: "", path, at: cell });
    return parts.map((part, i) => (i % 2 ? "" : make(`a.color${parts[i - 1] ?? 0}`, { href: href(i) }, part)));
  });
  const sides = make("p", {}, `Changes from ${data.from} to the files as they are now`);
  return make("div", {}, sides, make("pre.changes", {}, texts.length > 0 ? texts : "There are none."));
}

// ---- Why

// words returns a text in which backticks mark code.
const words = (text) => text.split("`").map((part, i) => (i % 2 ? make("code", {}, part) : part));

// excerpt returns the lines of a source that belong to the value at a place: those after the first that are indented
// like the value, or that are in its block of text.
function excerpt({ file, line, col }) {
  const lines = sources.get(file) ?? [];
  const indent = (text) => text.search(/\S/);
  const first = lines[line - 1] ?? "";
  let start = line - 1;
  while (start > 0 && /^\s*\$/.test(lines[start])) { // a directive says little without the key that it stands below
    const inner = indent(lines[start]);
    while (start > 0 && !(indent(lines[start]) < inner && /^\s*[^\s#]/.test(lines[start]))) start--;
  }
  const least = /^[|>]/.test(first.slice(col - 1)) ? indent(first) + 1 : col - 1;
  let end = line;
  while (end < lines.length && indent(lines[end]) >= least) end++;
  const most = 12;
  const taken = lines.slice(start, Math.min(end, start + most));
  const margin = Math.min(...taken.map(indent));
  return taken.map((text) => text.slice(margin)).join("\n") + (end - start > most ? "\n..." : "");
}

const spell = ({ file, line, col }) => `${file}:${line}:${col}`;

// entry shows what a layer did, or what a name stands for.
function entry(event) {
  const sites = event.via.map((site) => make("span", {}, `included at ${spell(site)}`));
  return make(event.holds ? "li.holds" : "li", {},
    make("p", {}, make("i", {}, event.reason), " ", words(event.did)),
    make("pre.source", {}, excerpt(event)), make("p.place", {}, spell(event), sites));
}

// storyOf shows what made a value. First comes what decides it: a param that is all of it, or the layers it is from.
function storyOf(number) {
  const { events, result } = data.stories[number];
  const layers = events.map((event) => data.events[event]).sort((a, b) => b.holds - a.holds);
  const [entries, rest] = [layers.map(entry), []];
  for (const line of new Set(result.split("\n").map((text) => text.trim().replace(/ {2,}/g, "  ")))) {
    const [, name, value, kind, file, row, col, reason = kind] =
      line.match(/^(\$\{.*?\})  (`.*`)  (\S+)  (\S+):(\d+):(\d+)(?: \((.*?)\))?/) ?? [];
    const isWhole = layers.some(({ holds, did }) => holds && did.includes(`\`${name}\``));
    const did = `\`${name}\` is ${value}`;
    const set = { file, line: Number(row), col: Number(col), via: [], reason, did, holds: true };
    if (name) entries[isWhole ? "unshift" : "push"](entry(set));
    else if (line && !line.startsWith("in ${")) rest.push(make("pre", {}, words(line)));
  }
  return [make("ol", {}, entries), rest];
}

// explainValue shows why a row has what it has in the cells of a column.
function explainValue(row, column) {
  const { image } = shown();
  const groups = Map.groupBy(column.cells, (cell) => row.cells[cell.index]); // by value
  const most = 8;
  const found = [...groups].sort(([a], [b]) => (row.values[a].text === "") - (row.values[b].text === ""));
  const parts = found.slice(0, most).map(([number, cells]) => {
    const { text, story } = row.values[number];
    const where = groups.size === 1 ? "" : describe(image, cells, column.cells);
    const value = text === "" ? "not there" : row.item ? "there" : text;
    const why = story < 0 ? make("p", {}, "No file sets it here.") : storyOf(story);
    return make("section", {},
      make(text === "" ? "h3.none" : "h3", {},
        make(value.includes("\n") ? "pre" : "span", {}, value), make("small", {}, where)),
      groups.size > 2 ? make("details", {}, make("summary", {}, "Why?"), why) : why,
      make("a", { href: link({ view: "config", cell: cells[0].slug, at: "" }) }, `the config of ${cells[0].slug}`));
  });
  if (groups.size > most) parts.push(make("p", {}, `and ${groups.size - most} more`));
  const size = column.cells.length;
  showWhy(row.path, size > 1 ? `${column.id}, ${count(size, "config")}` : column.id, parts);
}

function showWhy(title, where, parts) {
  element("why").replaceChildren(make("div", {}, make("h2", {}, title), make("p.where", {}, where), parts));
  element("why").scrollTop = 0;
  const isBelow = element("why").offsetTop > element("view").offsetTop + 50; // it has no room beside the table
  document.documentElement.classList.toggle("below", isBelow);
}

// ---- The page

function drawTools(now) {
  const chip = (name, value, label) =>
    make("label.chip", {}, make("input", { type: "checkbox", name, value }), make("span", {}, label));
  const axes = axesThatVary(now.image, now.image.cells).map((i) => now.image.axes[i]).map(({ name, values }) =>
    make("fieldset", {}, make("legend", {}, name), values.map((value) => chip("select", `${name}=${value}`, value))));
  const find = make("input", { type: "search", name: "find", placeholder: "Search", "aria-label": "Search" });
  const changed = data.from && chip("changed", "only", `only what changed since ${data.from}`);
  element("tools").replaceChildren(...axes, chip("columns", "cells", "a column for each config"), changed, find);
  element("tools").dataset.image = now.image.name;
}

// syncTools makes the filters show what the address says.
function syncTools(now) {
  const tools = element("tools");
  if (tools.dataset.image !== now.image.name) drawTools(now);
  for (const box of tools.querySelectorAll("[type=checkbox]")) {
    const [name, value] = box.value.split("=");
    box.checked = value ? now.only[name]?.includes(value) : now[box.name] === name;
  }
  tools.elements.columns.disabled = now.cells.length > mostColumns;
  if (document.activeElement !== tools.elements.find) tools.elements.find.value = now.find ?? "";
  tools.hidden = now.view === "config" || now.view === "changes";
}

const drawn = { differences: drawDifferences, config: drawConfig, fragments: drawFragments, changes: drawChanges };

function draw() {
  const now = shown();
  const tab = (changes, isCurrent, ...label) =>
    make("a", { href: link({ path: "", at: "", ...changes }), "aria-current": isCurrent && "page" }, label);
  element("title").textContent = data.title;
  element("images").replaceChildren(...data.images.map((image) =>
    tab({ image: image.name, cell: "", with: "", select: "" }, image === now.image,
      image.name, make("small", {}, ` ${image.cells.length}`))));
  element("views").replaceChildren(...Object.entries(views).map(([view, label]) =>
    tab({ view, image: now.image.name }, view === now.view, label)));
  syncTools(now);
  const isEmpty = now.cells.length === 0;
  element("view").replaceChildren(isEmpty ? make("p.empty", {}, "No config has these values.") : drawn[now.view](now));
  element("view").querySelector("tbody:not(.closed) td[tabindex]")?.setAttribute("tabindex", 0);
  element("why").hidden = now.view === "changes";
  const signs = legend.map(([sign, meaning]) => make("div", {}, make("dt", {}, sign), make("dd", {}, meaning)));
  showWhy("Why?", hints[now.view], now.view === "differences" ? make("dl", {}, signs) : undefined);
  choosePlace(now);
}

// choosePlace goes to the value that the address names.
function choosePlace({ path, at, cell }) {
  if (!path) return;
  const found = [...element("view").querySelectorAll("[data-path]")].filter(({ dataset }) => dataset.path === path);
  const row = found.find(({ dataset }) => dataset.cell === (at || cell)) ?? found[0];
  const columns = row?.matches("tr") ? columnsOf(shown()) : [];
  const target = row?.matches("tr") ? row.cells[columns.findIndex((column) => column.id === at) + 1] : row;
  const value = target?.matches("td[tabindex]") ? target : row?.querySelector("td[tabindex]");
  row?.closest("tbody").classList.remove("closed");
  value?.focus({ preventScroll: true });
  value?.dispatchEvent(new Event("focusin", { bubbles: true })); // a window in the background has no focus
  value?.scrollIntoView({ block: "nearest" });
}

for (const image of data.images) image.cells.forEach((cell, index) => { cell.index = index; });
element("tools").addEventListener("submit", (event) => event.preventDefault());
element("tools").addEventListener("input", () => {
  const form = new FormData(element("tools"));
  const select = form.getAll("select").join(",");
  const [find, columns, changed] = ["find", "columns", "changed"].map((name) => form.get(name));
  location.replace(link({ select, find, columns, changed, path: "", at: "" }));
});
addEventListener("hashchange", draw);
addEventListener("resize", draw);
document.title = `${data.title} · tailor`;
draw();
