@import onsite.app.platform.store.erasure.Erasable
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.systemdesign.PastedDesignPages.Edit view
!{var form = view.form();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/systems">System design</a></p>
    <h1>Edit your question</h1>
    <p class="lead">You can leave any fact empty. Rounds that have started keep the facts that they began with.</p>
  </header>
  <form method="post" action="/pasted-designs/${view.id()}" id="design-form" class="stack" autocomplete="off">
    @template.platform.web.form-draft(chrome = chrome, name = Erasable.Type.DESIGN.draft(view.id()), form = "design-form", noun = "question")
    <input type="hidden" name="seen" value="${view.seen()}">
    @template.exercises.systemdesign.pasted-field(form = form, name = "text", label = "The question", hint = "Its first line is the title.", rows = 3)
    @template.exercises.systemdesign.pasted-field(form = form, name = "features", label = "Requirements", hint = "What it has to do, and what's out of scope.")
    @template.exercises.systemdesign.pasted-field(form = form, name = "scale", label = "Scale", hint = "Users, traffic, and the size of the data.")
    @template.exercises.systemdesign.pasted-field(
        form = form,
        name = "targets",
        label = "Latency, availability and consistency",
        hint = "For example: Others see an edit within 200 ms.")
    @template.exercises.systemdesign.pasted-field(
        form = form,
        name = "answers",
        label = "Other answers",
        hint = "Up to 10, one on each line. For example: Can people edit offline? No, leave that out.",
        rows = 4)
    @template.exercises.systemdesign.pasted-field(
        form = form,
        name = "dives",
        label = "Deep dives",
        hint = "Up to 3 questions, one on each line. With fewer than 2, the interviewer adds general ones.",
        rows = 4)
    <p><button class="primary">Save</button></p>
  </form>
  <form method="post" action="/pasted-designs/${view.id()}/delete" class="row">
    <button>Delete question</button>
  </form>
</div>
`)
