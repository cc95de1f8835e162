@import onsite.app.platform.store.erasure.Erasable
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.questions.PastedQuestionPages.Edit view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/questions">Questions</a></p>
    <h1>Edit your question</h1>
  </header>
  <form method="post" action="/paste/${view.id()}" id="question-form" class="stack" autocomplete="off">
    @template.platform.web.form-draft(chrome = chrome, name = Erasable.Type.QUESTION.draft(view.id()), form = "question-form", noun = "question")
    <input type="hidden" name="seen" value="${view.seen()}">
    @template.exercises.questions.text(form = view.form(), name = "text", label = "Text", hint = "Finished rounds keep their grades.", rows = 3)
    @if(!view.form().value("kind").equals("resume-line"))
    <fieldset class="choices">
      <legend>It asks for</legend>
      <label><input type="radio" name="kind" value="story" checked="${view.form().value("kind").equals("story")}"> A story</label>
      <label><input type="radio" name="kind" value="opinion" checked="${view.form().value("kind").equals("opinion")}"> An opinion or a motive</label>
    </fieldset>
    @endif
    <p><button>Save</button></p>
  </form>
  <form method="post" action="/paste/${view.id()}/delete" class="row">
    <button>Delete question</button>
  </form>
</div>
`)
