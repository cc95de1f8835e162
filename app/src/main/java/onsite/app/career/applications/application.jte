@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.career.applications.ApplicationView
@import onsite.career.application.Appointment
@import onsite.career.application.EmailWriter
@import onsite.career.application.ApplicationStage
@param PageLayout chrome
@param ApplicationView view
!{var now = view.application().now(); var letters = EmailWriter.fitting(now); var form = view.form(); var page = "/applications/" + view.application().id();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside jobs">
  @template.career.applications.tabs(current = "/applications")
  <section aria-labelledby="name">
    <p class="muted">
      ${now.role().isEmpty() ? "Your application" : now.role()}
      @if(now.link().isPresent())
      · <a href="${now.link().get()}" target="_blank" rel="noopener noreferrer">Job posting</a>
      @endif
    </p>
    <h1 id="name">${now.company()}</h1>
    <form method="post" action="${page}/move" aria-label="Stage">
      <input type="hidden" name="stay" value="1">
      <div class="stages">@for(var stage : ApplicationStage.values())
        !{boolean here = now.isOpen() && stage == now.stage(); boolean done = stage.compareTo(now.stage()) < 0;}
        !{var unfinishedIcon = stage == now.stage() ? "circle-x" : "circle";}
        !{var icon = here ? "circle-dot" : done ? "circle-check" : unfinishedIcon;}
        <button name="to" value="${stage.id()}" aria-pressed="${String.valueOf(here)}"
            class="plain${done ? " done" : ""}">${Icons.of(icon)}${stage.label()}</button>
      @endfor</div>
      @if(now.isOpen() && now.stage() == ApplicationStage.SAVED)
      <p class="row hint-line">Click Applied once you've applied. Or close it: <button name="to" value="withdrawn">I won't apply</button></p>
      @elseif(now.isOpen())
      <p class="row hint-line">Click a stage when you reach it. Or close it:
        <span class="row">
          <button name="to" value="rejected">They said no</button>
          <button name="to" value="${now.stage() == ApplicationStage.OFFER ? "declined" : "withdrawn"}">${now.stage() == ApplicationStage.OFFER ? "I declined" : "I withdrew"}</button>
        </span>
      </p>
      @else<p><b>${now.outcome().label()}.</b> Click a stage to reopen it.</p>@endif
    </form>
  </section>
  <div>
    @if(view.action().isPresent())
    !{var next = view.next().orElseThrow(); var action = view.action().get();}
    @template.platform.html.panel(size = "small", eyebrow = view.when(), title = next.title(), text = next.why(), actions = @`
      @if(action.fields().isEmpty())<a class="button primary big" href="${action.address()}">${action.words()}</a>
      @else
      <form method="post" action="${action.address()}" class="row">
        @for(var field : action.fields().entrySet())<input type="hidden" name="${field.getKey()}" value="${field.getValue()}">@endfor
        <button class="primary big">${action.words()}</button>
      </form>
      @endif`)
    @else
    @template.platform.html.empty(
        title = view.next().map(next -> next.title()).orElse("Nothing due"),
        text = (view.when() + view.next().map(next -> ". " + next.why()).orElse("")))
    @endif
  </div>
  <div class="stack wide application-parts">
  @for(var interview : view.interviews())
  @template.career.applications.interview(view = view, interview = interview)
  @endfor
  @if(view.interviews().stream().anyMatch(interview -> interview.hasCoding()))
  @template.career.applications.problems(view = view)
  @endif
  @for(var interview : view.past())
  @template.career.applications.report(chrome = chrome, view = view, interview = interview)
  @endfor
  <form method="post" action="${page}" id="application-form" autocomplete="off">
    @template.platform.web.form-draft(chrome = chrome, name = "application." + view.application().id(), form = "application-form", noun = "application")
    @if(form.isOutdated())@template.platform.html.outdated(address = page)@endif
    <input type="hidden" name="seen" value="${view.lastChange()}">
    <h2 id="dates">Dates</h2>
    @for(var row : form.rows())
    @if(row.isEmpty() || !row.equals(form.rows().getLast()))@template.career.applications.date(form = form, row = row)
    @else<details class="more"><summary>Add another date</summary>@template.career.applications.date(form = form, row = row)</details>@endif
    @endfor
    <div class="fields">
      <div class="field all">
        <label for="notes">Notes</label>
        <textarea id="notes" name="notes" rows="4" autofocus="${form.isWrong("notes")}"
            aria-invalid="${form.isWrong("notes") ? "true" : null}"
            aria-describedby="notes-about">${form.value("notes")}</textarea>
        <p id="notes-about" class="complaint" hidden="${!form.isWrong("notes")}">${form.complaint("notes")}</p>
      </div>
    </div>
    <div class="folds">@template.platform.html.fold(
        title = "Company and contact",
        note = now.contact(),
        open = form.isOutdated() || form.isWrong("company", "role", "contact", "email", "topic", "link"),
        content = @`
      <div class="fields" id="details">
        @template.platform.html.field(form = form, name = "company", label = "Company")
        @template.platform.html.field(form = form, name = "role", label = "Role", example = "Backend Engineer")
        @template.platform.html.field(form = form, name = "link", label = "Link to the posting", length = 4000)
        @template.platform.html.field(form = form, name = "contact", label = "Contact", example = "Maya Chen")
        @template.platform.html.field(form = form, name = "email", label = "Their email")
        @template.platform.html.field(form = form, name = "topic", label = "What you talked about", example = "your data pipeline")
      </div>`)</div>
    <p class="last"><button class="big">Save</button></p>
  </form>
  </div>
  <aside aria-label="Emails and history">
    @if(!view.offers().isEmpty() || now.stage() == ApplicationStage.OFFER)
    <h2>Offer</h2>
    <ul class="shortcuts" id="offers">
      @for(String offer : view.offers())
      <li><a href="/offers/${offer}">Open the offer</a></li>
      @endfor
      @if(view.offers().isEmpty())<li><a href="${view.newOffer()}">Enter the offer</a></li>@endif
    </ul>
    @endif
    @if(!letters.isEmpty())
    <h2>Emails</h2>
    <ul class="shortcuts">@for(var letter : letters)<li><a href="${page}/write/${letter.id()}">${EmailWriter.title(letter, now)}</a></li>@endfor</ul>
    @endif
    <h2 id="history">History</h2>
    <dl class="pairs">@for(var event : view.history())<div><dt>${event.date()}</dt><dd>${event.what()}</dd></div>@endfor</dl>
    <details class="more" open="${view.since().hasComplaints()}"><summary>Fix a mistake</summary>
      <form method="post" action="${page}/since" class="fields">
        @template.platform.html.field(form = view.since(), name = "on", label = now.isOpen() ? "In this stage since" : "Closed on")
        <p class="row"><button>Change date</button><button form="undoing">${view.undoLabel()}</button></p>
      </form>
      <form method="post" action="${page}/undo" id="undoing"><input type="hidden" name="stay" value="1"><input type="hidden" name="at" value="${String.valueOf(view.lastChange())}"></form>
    </details>
    <form method="post" action="${onsite.app.platform.web.TrashLink.delete(onsite.app.platform.store.erasure.Erasable.Type.APPLICATION, view.application().id())}">
      <button class="plain">Delete application</button>
    </form>
  </aside>
</div>
`)
