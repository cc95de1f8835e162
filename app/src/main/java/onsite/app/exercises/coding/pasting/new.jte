@import onsite.app.platform.store.erasure.Erasable
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.coding.pasting.PastedProblemPages.New view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
<header>
  <p class="trail"><a href="/problems">Coding</a></p>
  <h1>Paste a coding question</h1>
  <p class="lead">Onsite turns it into an exercise with tests, hints and a mock round. Only you can see it.</p>
</header>
@if(view.deleted().isPresent())
<form method="post" action="/pasted-problems/${view.deleted().get()}/restore" class="notice row" role="status">
  <span>You deleted the question.</span>
  <button class="small">Undo</button>
</form>
@endif
<form method="post" action="/pasted-problems" id="problem-form" class="stack" autocomplete="off">
  @template.platform.web.form-draft(chrome = chrome, name = Erasable.Type.PROBLEM.draft(Erasable.NEW), form = "problem-form", noun = "question")
  @template.exercises.coding.pasting.field(
    form = view.form(),
    name = "text",
    label = "The question",
    hint = "Copy it from a page, or write down what you remember. Include any examples.",
    rows = 12)
  @template.exercises.coding.pasting.send(model = view.model(), label = view.model().isEmpty() ? "Continue" : "Make the exercise", primary = true)
</form>
@if(!view.unfinished().isEmpty())
<section id="unfinished">
  <h2>Unfinished</h2>
  <ul>
  @for(var entry : view.unfinished())
    <li><a href="/pasted-problems/${entry.id()}">${entry.body().name()}</a></li>
  @endfor
  </ul>
</section>
@endif
</div>
`)
