@param String title
@param String text
@param String hint
@param String page
<section class="stack secret" aria-labelledby="secret-title" data-reloads="${page}">
  <h2 id="secret-title">${title}</h2>
  <pre id="secret">${text}</pre>
  <p class="row">
    <button type="button" class="primary" data-copy="secret" autofocus>
      ${onsite.app.platform.html.Icons.of("copy")}
      <span class="words">Copy</span>
    </button>
    <span class="hint-line">${hint}</span>
  </p>
</section>
