@import onsite.app.platform.files.Documents
@import onsite.app.platform.store.erasure.Erasable
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.questions.PastedQuestionPages.New view
@template.platform.web.layout(chrome = chrome, script = "resume.js", content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/questions">Questions</a></p>
    <h1>Paste a question</h1>
    <p class="lead">Bring any interview question or your résumé, and practice it here. Only you can see what you paste.</p>
  </header>
  @if(view.deleted().isPresent())
  <form method="post" action="/paste/${view.deleted().get()}/restore" class="notice row" role="status">
    <span>You deleted the question.</span>
    <button class="small">Undo</button>
  </form>
  @endif
  <form method="post" action="/paste" id="question-form" class="stack" autocomplete="off">
    @template.platform.web.form-draft(chrome = chrome, name = Erasable.Type.QUESTION.draft(Erasable.NEW), form = "question-form", noun = "question")
    @template.exercises.questions.text(
        form = view.form(),
        name = "text",
        label = "Your question",
        hint = "Paste one question, with any examples and constraints.",
        rows = 8)
    <div class="stack" role="group" aria-labelledby="kinds">
      <b id="kinds">What kind of question is it?</b>
      <div class="row">
        <button formaction="/pasted-problems">Coding</button>
        <button formaction="/pasted-designs">System design</button>
        <button name="kind" value="story">Behavioral: a story</button>
        <button name="kind" value="opinion">Behavioral: an opinion</button>
      </div>
      <p class="hint-line">“Tell me about a missed deadline” asks for a story. “Why do you want to work here?” asks for an opinion.</p>
    </div>
  </form>
  <form method="post" action="/paste/resume" id="resume" class="stack" autocomplete="off">
    <h2>Get asked about your résumé</h2>
    @template.exercises.questions.text(
        form = view.form(),
        name = "resume",
        label = "Your résumé",
        hint = "Onsite saves only the lines that you'll be asked about. Nothing goes to a language model until you confirm it.",
        rows = 6)
    <div class="field" hidden>
      <label for="resume-file">Or choose a file</label>
      <input type="file" id="resume-file" accept=".pdf,.docx,.txt,.md" aria-describedby="resume-file-about">
      <p class="hint-line" id="resume-file-about">PDF, DOCX or text: ${Documents.LIMITS}. Onsite doesn't keep the file.</p>
      @template.platform.web.file-status(address = "/paste/resume/file", limit = Documents.SIZE)
    </div>
    <div class="row">
      <button>Continue</button>
      @if(view.hasResume())<a href="/paste/resume">Use the lines you've saved</a>@endif
    </div>
  </form>
</div>
`)
