// Colors code that is only read, with the editor's own grammars.
import { highlightTree, tagHighlighter, tags } from "@lezer/highlight";
import { withMode } from "./editor/modes.js";

const classes = tagHighlighter([
  { tag: [tags.keyword, tags.modifier, tags.operatorKeyword, tags.controlKeyword], class: "tok-keyword" },
  { tag: [tags.string, tags.character, tags.special(tags.string)], class: "tok-string" },
  { tag: [tags.number, tags.bool, tags.null, tags.atom, tags.self], class: "tok-number" },
  { tag: [tags.lineComment, tags.blockComment, tags.docComment], class: "tok-comment" },
  { tag: [tags.typeName, tags.className, tags.namespace], class: "tok-typeName" },
  { tag: [tags.definition(tags.variableName), tags.function(tags.definition(tags.variableName))], class: "tok-definition" },
  { tag: [tags.annotation, tags.meta], class: "tok-meta" },
]);

function color(code, parser) {
  if (code.dataset.colored) return;
  code.dataset.colored = "true";
  const text = code.textContent;
  const parts = document.createDocumentFragment();
  let at = 0;
  highlightTree(parser.parse(text), classes, (from, to, name) => {
    if (from > at) parts.append(text.slice(at, from));
    const span = document.createElement("span");
    span.className = name;
    span.textContent = text.slice(from, to);
    parts.append(span);
    at = to;
  });
  parts.append(text.slice(at));
  code.replaceChildren(parts);
}

export function colorAll(where = document) {
  for (const code of where.querySelectorAll("code[class*=language-]")) {
    withMode(/language-(\w*)/.exec(code.className)[1], (mode) => color(code, mode.language.parser));
  }
}

document.addEventListener("onsite:parts", () => colorAll());
