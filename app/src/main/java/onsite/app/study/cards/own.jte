@import onsite.app.study.cards.CustomCardPages
@import onsite.app.platform.web.PageLayout
@import onsite.exercise.text.HumanFormat
@param PageLayout chrome
@param onsite.app.study.cards.CustomCardPages.View view
!{var form = view.form(); boolean isNew = view.seen().isEmpty();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/practice/card">Cards</a></p>
    <h1>${isNew ? "Write a card" : "Edit your card"}</h1>
    <p class="lead">You get ten new cards a day, starting with your own. You can use Markdown.</p>
  </header>
  <form method="post" action="/cards/${view.id()}${isNew ? "" : view.listQuery()}" class="stack" id="card-form" autocomplete="off">
    @template.platform.web.form-draft(chrome = chrome, name = "card." + (isNew ? "new" : view.id()), form = "card-form", noun = "card")
    @if(!form.complaint("seen").isEmpty())@template.platform.html.outdated(address = "/cards/" + view.id())@endif
    <input type="hidden" name="seen" value="${view.seen()}">
    @for(var side : java.util.List.of("question", "answer"))
    !{var complaint = form.complaint(side);}
    <div class="field">
      <label for="${side}">${HumanFormat.capitalize(side)}</label>
      <textarea id="${side}" name="${side}" rows="${side.equals("question") ? 2 : 5}"
        aria-invalid="${complaint.isEmpty() ? null : "true"}"
        aria-describedby="${side}-about">${form.value(side)}</textarea>
      <p id="${side}-about" class="complaint" hidden="${complaint.isEmpty()}">${complaint}</p>
    </div>
    @endfor
    <div class="row">
      <button class="primary big">${isNew ? "Add card" : "Save"}</button>
      @if(!isNew)
      <a class="or" href="/cards${view.listQuery()}#yours">Cancel</a>
      @endif
    </div>
  </form>
  @if(view.removed().isPresent())
  <form method="post" action="/cards/${view.removed().get().id()}/restore${view.listQuery()}" id="removed" class="notice row" role="status">
    <span>Removed “${CustomCardPages.title(view.removed().get().body().question())}”</span>
    <button class="small">Undo</button>
  </form>
  @endif
  @if(!view.cards().items().isEmpty())
  <section aria-labelledby="yours">
    <div class="list-head">
      <h2 id="yours">${view.deck().isEmpty() ? "Your cards" : view.deck()}</h2>
      <a href="/review">Review now</a>
    </div>
    <ul class="notes">@for(var card : view.cards().items())
      !{String title = CustomCardPages.title(card.body().question());}
      <li>
        <p><a href="/cards/${card.id()}${view.listQuery()}">${title}</a></p>
        <form method="post" action="/cards/${card.id()}/remove${view.listQuery()}">
          <button class="plain" aria-label="Remove ${title}">Remove</button>
        </form>
      </li>
    @endfor</ul>
    @template.platform.html.pager(links = view.cards().links(), name = "Your cards")
  </section>
  @endif
  <p class="hint-line">
    <a href="/import">Import cards from Anki</a>.
    <a href="/cards.apkg" download>Download all cards for Anki</a>, with your review history.
  </p>
</div>
`)
