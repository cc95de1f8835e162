// Typesets a card's formulas. Without `trust`, KaTeX refuses the commands that link to or load anything.
const katex = Reflect.get(window, 'katex');
const macros = { '\\mbox': '\\text' };

for (const formula of document.querySelectorAll('[data-formula]')) {
    const tex = formula.textContent;
    const displayMode = formula.getAttribute('data-formula') === 'block' || /\\begin\{(align|equation|gather)\*?\}/.test(tex ?? '');
    try {
        const html = katex.renderToString(tex, { displayMode, macros, globalGroup: true, trust: false, strict: false, maxSize: 20 });
        show(formula, html);
    } catch {
        formula.textContent = `${tex} (Onsite can't typeset this formula)`;
    }
}

/**
 * The content security policy blocks style attributes, but lets a script set styles.
 * @param {Element} formula
 * @param {string} html
 */
function show(formula, html) {
    formula.innerHTML = html.replace(/ style ?=(["'])/g, ' data-style=$1');
    for (const part of formula.querySelectorAll('[data-style]')) {
        if (part instanceof HTMLElement || part instanceof SVGElement) {
            part.style.cssText = part.dataset.style ?? '';
        }
    }
}
