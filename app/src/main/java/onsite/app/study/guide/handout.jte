@import onsite.app.platform.registry.ReferencePage
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Markdown
@param PageLayout chrome
@param ReferencePage view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page">
  <p class="trail"><a href="/approaches">When to use which</a></p>
  <h1>${view.title()}</h1>
  <div class="prose handout">${Markdown.render(view.text())}</div>
</div>
`)
