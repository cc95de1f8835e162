@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.guide.RoadmapView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page">
  @template.platform.practice.progress-tabs(current = "roadmap")
  <h1>Topics</h1>
  <div class="list-head"><h2>Algorithms</h2>@if(!view.others().isEmpty())<a href="#beyond">Beyond algorithms</a>@endif</div>
  @if(view.broken())
  @template.platform.html.empty(
      title = "The roadmap can't be read",
      text = "Its file contains a mistake. You can still solve problems.",
      action = "See what to fix",
      address = "/setup#content")
  @elseif(view.topics().isEmpty())
  @template.platform.html.empty(
      title = "No roadmap",
      text = "The content folder has no roadmap.yaml. You can still solve problems.",
      action = "See all problems",
      address = "/problems")
  @else
  <p class="lead">${view.summary()} Choose one to see its problems, or start with a <a href="/lessons">lesson</a>.</p>
  @template.study.guide.topic-groups(view = view)
  @endif
  <div class="folds guide">
    @if(!view.topics().isEmpty())
    <div class="wide-only">
      @template.platform.html.fold(title = "How topics build on each other", content = @`
        @template.study.guide.topic-graph(drawn = view.drawn().get(), current = view.current())
      `)
    </div>
    @endif
    @template.platform.html.fold(title = "By category and difficulty", content = @`
      <div class="inside">@template.study.guide.bars(bars = view.bars())</div>
    `)
  </div>
  @if(!view.others().isEmpty())
    <section class="topics-part" aria-labelledby="beyond">
      <div class="list-head"><h2 id="beyond">Beyond algorithms</h2></div>
      @template.study.progress.areas(areas = view.others())
    </section>
  @endif
</div>
`)
