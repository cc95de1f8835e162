// Prepares another tool's drawing for the server, which reads it.

/** The keys that ExcalidrawElement reads. The others, such as embedded images, are most of a file. */
const KEYS = [
  ...["type", "elements", "id", "isDeleted", "x", "y", "width", "height", "points", "groupIds"],
  ...["text", "originalText", "label", "name", "containerId"],
  ...["start", "end", "startBinding", "endBinding", "elementId", "startArrowhead", "endArrowhead"],
];

const DRAWING = /"type":\s*"excalidraw|^\s*(flowchart|graph|\w+Diagram|@startuml)\b|mxGraphModel|<mxfile/m;

/** Whether a text seems to be some tool's drawing. @type {(text: string) => boolean} */
export const looksLikeDrawing = (text) => DRAWING.test(text);

/**
 * Strips an Excalidraw drawing to what the server needs. Any other text stays as it is.
 * @param {string} text
 */
export function compact(text) {
  try {
    const drawing = JSON.parse(text);
    if (!drawing.type.startsWith("excalidraw")) return text;
    for (const element of drawing.elements ?? []) if (element.type === "freedraw") delete element.points;
    return JSON.stringify(drawing, KEYS);
  } catch {
    return text;
  }
}
