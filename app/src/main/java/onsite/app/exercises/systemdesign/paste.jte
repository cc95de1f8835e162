@import onsite.app.platform.store.erasure.Erasable
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.systemdesign.PastedDesignPages.New view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/systems">System design</a></p>
    <h1>Paste a design question</h1>
    <p class="lead">Get a mock round on it, with the whiteboard, an interviewer and a debrief. Only you can see what you paste.</p>
  </header>
  @if(view.deleted().isPresent())
  <form method="post" action="/pasted-designs/${view.deleted().get()}/restore" class="notice row" role="status">
    <span>You deleted the question.</span>
    <button class="small">Undo</button>
  </form>
  @endif
  <form method="post" action="/pasted-designs" id="design-form" class="stack" autocomplete="off">
    @template.platform.web.form-draft(chrome = chrome, name = Erasable.Type.DESIGN.draft(Erasable.NEW), form = "design-form", noun = "question")
    @template.exercises.systemdesign.pasted-field(
        form = view.form(),
        name = "text",
        label = "The question",
        hint = "A few words are enough, such as “Design Google Docs.” You can have 100 questions of up to 2,000 characters each.",
        rows = 5)
    @if(view.model().isPresent())<p>Onsite sends it to ${view.model().get()}, which proposes the requirements, the scale and the deep dives.</p>@endif
    <p><button class="primary">Add question</button></p>
  </form>
</div>
`)
