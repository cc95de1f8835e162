@import onsite.app.platform.registry.Lesson
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param Lesson view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header><p class="trail"><a href="/lessons">Lessons</a></p><h1>${view.title()}</h1></header>
  @template.platform.html.panel(
      eyebrow = "Worked design",
      title = "This gives the interview away",
      text = "You'll learn more if you try it yourself first. If you read this now, your first interview about it gets no grade.",
      size = "small",
      actions = @`
    <a class="button primary big" href="/design/${view.id().slug().text()}">Try the interview</a>
    <form method="post" action="${view.address()}/open"><button class="big">Read it anyway</button></form>`)
</div>
`)
