// Runs before the first paint, so that neither theme nor panes jump.
(() => {
  const root = document.documentElement;
  /** @param {string} key */
  const kept = (key) => {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  };
  // On a computer that people share, nobody should get the unsaved text of the one before.
  const member = document.querySelector("meta[name=member]")?.getAttribute("content");
  if (member && kept("onsite.member") !== member) {
    try {
      if (kept("onsite.member") !== null) [localStorage, sessionStorage].forEach((storage) => storage.clear());
      localStorage.setItem("onsite.member", member);
    } catch {
      // Without storage, there's nothing to find.
    }
  }
  // Safari has checkVisibility() from 17.4, and light-dark() from 17.5. Without it, each color token gets one of its two values.
  Element.prototype.checkVisibility ??= function () {
    return this.getClientRects().length > 0 && getComputedStyle(this).visibility === "visible";
  };
  const colors = CSS.supports("color", "light-dark(#000, #fff)") ? [] : [...document.styleSheets]
    .filter((sheet) => sheet.href?.startsWith(location.origin))
    .flatMap((sheet) => [...sheet.cssRules])
    .flatMap((rule) => [...rule.cssText.matchAll(/(--[\w-]+): *light-dark\((#\w+), *(#\w+)\)/g)]);
  const paint = () => colors.forEach(([, name, light, dark]) => root.style.setProperty(name, root.dataset.shown === "dark" ? dark : light));
  new MutationObserver(paint).observe(root, { attributeFilter: ["data-shown"] });
  const system = matchMedia("(prefers-color-scheme: dark)");
  const show = () => {
    const theme = kept("onsite.theme");
    if (theme === "light" || theme === "dark") root.dataset.theme = theme;
    else delete root.dataset.theme;
    root.dataset.shown = root.dataset.theme ?? (system.matches ? "dark" : "light");
  };
  show();
  system.addEventListener("change", show);
  addEventListener("storage", (event) => event.key === "onsite.theme" && show());
  for (const name of ["statement", "result-below"]) {
    const size = kept("onsite.pane." + name);
    if (/^\d{1,2}(\.\d+)?%$/.test(size ?? "")) root.style.setProperty("--" + name, size);
  }
})();
