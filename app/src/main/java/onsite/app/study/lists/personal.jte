@import onsite.app.platform.store.erasure.Erasable
@import onsite.app.platform.registry.ExerciseRegistry
@import onsite.app.platform.problemlists.ProblemList
@import onsite.exercise.text.HumanFormat
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.lists.PersonalListPages.Overview view
@template.platform.web.layout(chrome = chrome, script = "study/own-list.js", content = @`
<div class="page sections">
  <header>
    <p class="trail"><a href="/problems">Coding</a></p>
    <h1>Lists and notes</h1>
  </header>
  <section class="stack" aria-labelledby="own-lists">
    <h2 id="own-lists">Your lists</h2>
    @if(view.deleted().isPresent())
    <form method="post" action="/lists/${view.deleted().get().id()}/restore" class="notice row">
      <span>You deleted ${view.deleted().get().body().name()}.</span>
      <button>Undo</button>
    </form>
    @endif
    @for(var list : view.lists())
    <div class="row">
      <a href="${list.id().equals(ProblemList.STARRED) ? list.address() : "/lists/" + list.id()}">${list.name()}</a>
      <span class="muted">${HumanFormat.count(list.size(), "problem")}</span>
      @template.study.lists.follow(list = list, plan = view.plan())
    </div>
    @endfor
    <details class="more" open="${view.lists().isEmpty() || view.form().hasComplaints()}">
      <summary>Add a list</summary>
      @template.study.lists.list-form(chrome = chrome, form = view.form(), action = "/lists", draft = Erasable.Type.LIST.draft(Erasable.NEW))
    </details>
  </section>
  <section aria-labelledby="stars">
    <h2 id="stars">Your stars</h2>
    @if(view.starred().items().isEmpty())
    <p class="hint-line">Star an exercise on its page to find it here.</p>
    @else
    @template.study.lists.rows(items = view.starred().items())
    @template.platform.html.pager(links = view.starred().links(), name = "Your stars")
    @endif
  </section>
  <section class="stack" aria-labelledby="notes">
    <h2 id="notes">Your notes</h2>
    @for(var note : view.notes().items())
    <article>
      <h3><a href="${ExerciseRegistry.address(note.exercise().id())}">${note.exercise().name()}</a></h3>
      <div class="prose">${note.html()}</div>
    </article>
    @else
    <p class="hint-line">Add a note on any exercise's page. It's there when you review the exercise, and hidden in mock rounds.</p>
    @endfor
    @template.platform.html.pager(links = view.notes().links(), name = "Your notes")
  </section>
</div>
`)
