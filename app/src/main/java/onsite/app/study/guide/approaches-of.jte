@import onsite.app.study.guide.ApproachesView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param ApproachesView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page">
  <p class="trail"><a href="/approaches">When to use which</a></p>
  <h1>${view.about()}</h1>
  <p class="lead">Each table gives the best approach away, so problems stay collapsed until you solve them. <a href="${view.listed()}">See them in the list</a></p>
  !{var unsolved = view.entries().stream().filter(entry -> !entry.open()).toList();}
  <div class="folds approaches">
    @for(var entry : view.entries())@if(entry.open())@template.study.guide.approach(entry = entry)@endif@endfor
    @if(unsolved.size() == view.entries().size())
    @for(var entry : unsolved)@template.study.guide.approach(entry = entry)@endfor
    @elseif(!unsolved.isEmpty())
    @template.platform.html.fold(
        title = "Not solved yet",
        note = String.valueOf(unsolved.size()),
        content = @`<div class="inside"><div class="folds">@for(var entry : unsolved)@template.study.guide.approach(entry = entry)@endfor</div></div>`)
    @endif
  </div>
</div>
`)
