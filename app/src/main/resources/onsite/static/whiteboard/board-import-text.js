// Prepares another tool's drawing for the server, which reads it.

/** The keys that ExcalidrawParser reads. The others, such as embedded images, are most of a file. */
const KEYS = [
  ...["type", "elements", "id", "isDeleted", "x", "y", "width", "height", "points", "groupIds"],
  ...["text", "originalText", "label", "name", "containerId"],
  ...["start", "end", "startBinding", "endBinding", "elementId", "startArrowhead", "endArrowhead"],
];

const DRAWING = /"type":\s*"excalidraw|^\s*(flowchart|graph|\w+Diagram|@startuml)\b|mxGraphModel|<mxfile/m;

/** Whether a text seems to be some tool's drawing. @type {(text: string) => boolean} */
export const looksLikeDrawing = (text) => DRAWING.test(text);

/**
 * Drops embedded images, and all of an SVG image but its first tag, where draw.io keeps the diagram.
 * It never parses the text, so the browser loads and runs nothing in it.
 * @param {string} text
 */
function compactXml(text) {
  const svg = /<svg\s(?:[^<>"']|"[^<"]*"|'[^<']*')*>/.exec(text);
  const xml = svg && !/<mx(file|GraphModel)/.test(text) ? `${svg[0]}</svg>` : text;
  return xml.replaceAll(/(data:image\/[\w+.-]{1,20})(;base64)?,[\w+/=]+/g, "$1,").replaceAll(/>\s+</g, "><");
}

/**
 * Strips a draw.io or Excalidraw drawing to what the server needs. Any other text stays as it is.
 * @param {string} text
 */
export function compact(text) {
  if (/^\s*(<|%3C)/.test(text)) return compactXml(text);
  try {
    const drawing = JSON.parse(text);
    if (!drawing.type.startsWith("excalidraw")) return text;
    for (const element of drawing.elements ?? []) if (element.type === "freedraw") delete element.points;
    return JSON.stringify(drawing, KEYS);
  } catch {
    return text;
  }
}
