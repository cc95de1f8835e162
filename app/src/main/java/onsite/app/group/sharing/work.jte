@import onsite.app.group.sharing.SharedWorkView
@import onsite.app.group.sharing.SharingRules
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param SharedWorkView view
!{var work = view.work();}
@template.platform.web.layout(chrome = chrome, script = "reviewing.js", content = @`
<div class="page shared-work">
  <p class="trail">@if(view.isOwn())<a href="/assignments">Assignments</a>@else<a href="/teaching">Teaching</a>@endif</p>
  <h1>@if(!view.isOwn())${work.owner().name()}: @endif${work.title()}</h1>
  <div class="problem-facts">
    @for(var fact : work.facts())<span>${fact}</span>@endfor
    @if(view.isOwn())<a href="${work.address()}">${work.submission().isPresent() ? "Open the exercise" : "Open the debrief"}</a>@endif
  </div>
  <div class="stack wide">
    @if(view.isOwn())
    <form class="notice row" id="access" method="post" action="${view.address()}/${work.isPrivate() ? "share" : "withdraw"}">
      @if(work.isPrivate())
      <span>Your teachers can't open this ${work.noun()}. If you share it, they see this page, and can comment on it.</span>
      <button class="small">Share it</button>
      @elseif(work.access() == SharingRules.Access.SHARED)
      <span>Your teachers can open this page.</span>
      <button class="small">Stop sharing it</button>
      @else
      <span>Your teachers can open this page, because you <a href="/assignments#consent">share your code for assignments</a>.</span>
      @endif
    </form>
    @endif
    @if(work.tries().size() > 1)
    <nav aria-label="Tries">
      <ol class="tries">
        @for(var each : work.tries())
        <li>
          <a href="${view.address(each.id())}" aria-current="${each.id().equals(work.id()) ? "page" : null}" title="${each.at().exact()}">
            @template.platform.report.verdict(sign = each.verdict())
            <small>${each.label()}, ${each.at().words()}</small>
          </a>
        </li>
        @endfor
      </ol>
    </nav>
    @endif
    ${work.result()}
    <section class="stack" aria-label="${work.submission().isPresent() ? "Code" : "Transcript"}">
      <p class="hint-line">Click a line's number to comment on it.</p>
      @for(var file : work.files())
      @template.platform.html.reviewed-file(
          file = file,
          language = work.language(),
          open = view.isOpen(file),
          link = line -> view.commentLink(file.name(), line),
          hasRemarks = line -> view.form().isAt(file.name(), line) || !view.at(file.name(), line).isEmpty(),
          remarks = line -> @`
            @template.group.sharing.comments(view = view, comments = view.at(file.name(), line))
            @if(view.form().isAt(file.name(), line))@template.group.sharing.form(chrome = chrome, view = view)
            @else<a href="${view.commentLink(file.name(), line)}" aria-label="Reply on line ${line} of ${file.name()}">Reply</a>@endif`)
      @endfor
    </section>
    <section class="stack" aria-label="Comments on the whole ${work.noun()}">
      @template.group.sharing.comments(view = view, comments = view.general())
      @if(view.form().file().isEmpty())@template.group.sharing.form(chrome = chrome, view = view)@endif
    </section>
  </div>
</div>
`)
