// Requests to Onsite's server: pages and forms as HTML, and the API as JSON.
import { fetchPage } from "../page.js";

export { fetchPage, isTemporary } from "../page.js";

const JSON_TYPE = "application/json";

/**
 * Posts a form, and resolves to the HTML of the response. Rejects with a message that can be shown.
 * @param {string} url
 * @param {URLSearchParams} body
 * @returns {Promise<string>}
 */
export const postForm = (url, body) => fetchPage(url, { method: "POST", body });

/**
 * Resolves to the response, whatever its status.
 * @param {string} url
 */
export const getJson = (url) => fetch(url, { headers: { Accept: JSON_TYPE } });

/**
 * Resolves to the response, whatever its status.
 * @param {string} url
 * @param {string} body serialized JSON
 */
export const postJson = (url, body) => fetch(url, { method: "POST", headers: { "Content-Type": JSON_TYPE, Accept: JSON_TYPE }, body });
