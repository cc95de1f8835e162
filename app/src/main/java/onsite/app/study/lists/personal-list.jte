@import onsite.app.platform.store.erasure.Erasable
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.lists.PersonalListPages.Details view
@template.platform.web.layout(chrome = chrome, script = "study/own-list.js", content = @`
<div class="page sections">
  <header>
    <p class="trail"><a href="/lists">Lists and notes</a></p>
    <h1>${view.list().name()}</h1>
    <div class="row">
      <span class="muted">${view.rows().count()}</span>
      @template.study.lists.follow(list = view.list(), plan = view.plan())
    </div>
  </header>
  @if(view.offersImport())
  <p class="notice row" id="marks">
    <span>Your list seems to say which problems you've solved. To check them off, import them.</span>
    <a class="button small" href="/import?list=${view.list().id()}">Preview the import</a>
  </p>
  @endif
  @template.study.lists.unplaced(view = view)
  @template.study.lists.order(reading = view.reading(), back = view.rows().address())
  <div>
    @template.study.lists.ordered(view = view.rows(), name = view.list().name())
  </div>
  <details class="more" open="${view.form().hasComplaints()}">
    <summary>Edit or delete this list</summary>
    <div class="stack">
      @template.study.lists.list-form(
          chrome = chrome,
          form = view.form(),
          action = "/lists/" + view.list().id(),
          draft = Erasable.Type.LIST.draft(view.list().id()),
          seen = view.seen())
      <form method="post" action="/lists/${view.list().id()}/delete" class="row">
        <button>Delete list</button>
      </form>
    </div>
  </details>
</div>
`)
