@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.career.stories.StoryEditorView
@import onsite.career.story.StorySection
@param PageLayout chrome
@param StoryEditorView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <p class="trail"><a href="/stories">Your stories</a></p>
  <h1>${view.isNew() ? "New story" : "Edit your story"}</h1>
  @if(view.question().isPresent())
  !{var question = view.question().get();}
  <p class="lead">${question.asks()}</p>
  @if(!view.withheld())
  <details class="more"><summary>What a good answer covers</summary><ul class="plain-list">@for(String line : question.touches())<li>${line}</li>@endfor</ul></details>
  @endif
  @endif
  <form method="post" action="/stories/${view.id()}" id="story-form" class="telling" autocomplete="off" novalidate>
    @template.platform.web.form-draft(chrome = chrome, name = "story." + view.draft(), form = "story-form", noun = "story")
    @if(view.question().isPresent())<input type="hidden" name="question" value="${view.question().get().slug().text()}">@endif
    <input type="hidden" name="seen" value="${view.seen()}">
    <label for="title">Name <small>only you see it</small></label>
    <input id="title" type="text" name="title" value="${view.story().title()}" maxlength="80" required
        autocomplete="off" aria-invalid="${view.error("title").isEmpty() ? null : "true"}"
        aria-describedby="title-error">
    <p class="complaint" id="title-error">${view.error("title")}</p>
    @if(view.story().told().isPresent())
    <label for="told">As you told it <small>move it into the parts below, or keep it as it is</small></label>
    <textarea id="told" name="told" rows="8">${view.story().told().get()}</textarea>
    @endif
    @for(StorySection part : StorySection.values())
    <label for="${part.id()}">${part.label()} <small>${part.asks()}</small></label>
    <textarea id="${part.id()}" name="${part.id()}" rows="${part == StorySection.ACTION ? 8 : 3}"
        aria-invalid="${view.error(part.id()).isEmpty() ? null : "true"}"
        aria-describedby="${part.id()}-error">${view.story().part(part)}</textarea>
    <p class="${view.error(part.id()).isEmpty() ? "fix" : "complaint"}" id="${part.id()}-error">${view.error(part.id())}@for(String remark : view.remarks(part))${remark} @endfor</p>
    @endfor
    <label for="numbers">More numbers <small>for follow-up questions</small></label>
    <textarea id="numbers" name="numbers" rows="2" aria-invalid="${view.error("numbers").isEmpty() ? null : "true"}" aria-describedby="numbers-error">${view.story().numbers()}</textarea>
    <p class="complaint" id="numbers-error">${view.error("numbers")}</p>
    @template.platform.html.fold(
        title = "What can you use it for?",
        note = view.story().answers().isEmpty() ? "" : "Add more topics",
        open = view.story().answers().isEmpty(),
        content = @`<div class="inside">
    @for(var group : view.groups())
    <fieldset class="choices"><legend>${group.name()}</legend>
      @for(var topic : group.topics())<label><input type="checkbox" name="answers" value="${topic.id()}" checked="${view.story().answers().contains(topic.id())}"> ${topic.name()}</label>@endfor
    </fieldset>
    @endfor
    </div>`)
    @for(String other : view.others())<input type="hidden" name="answers" value="${other}">@endfor
    @if(view.isOutdated())
    @template.platform.html.outdated(address = "/stories?open=" + view.id())
    @endif
    @if(!view.isNew())<p class="hint-line">If you change the story or its topics, it loses its grade until you get feedback again.</p>@endif
    <div class="row"><button class="primary big">Save</button> <a class="button plain big" href="/stories${view.isNew() ? "" : "?open=" + view.id()}">Cancel</a></div>
  </form>
</div>
`)
