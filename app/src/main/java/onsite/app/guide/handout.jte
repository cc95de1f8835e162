@import onsite.app.practice.ReferencePage
@import onsite.app.web.PageLayout
@import onsite.app.web.Markdown
@param PageLayout chrome
@param ReferencePage view
@template.web.layout(chrome = chrome, content = @`
<div class="page">
  <p class="trail"><a href="/approaches">When to use which</a></p>
  <h1>${view.title()}</h1>
  <div class="prose handout">${Markdown.render(view.text())}</div>
</div>
`)
