@import onsite.app.study.guide.RoadmapView.TopicStatus
@import onsite.exercise.text.HumanFormat
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.guide.RoadmapView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page">
  @template.platform.practice.progress-tabs(current = "roadmap")
  <h1>Topics</h1>
  @if(view.broken())
  @template.platform.web.empty(
      title = "The roadmap can't be read",
      text = "Its file contains a mistake. You can still solve problems.",
      action = "See what to fix",
      address = "/setup#content")
  @elseif(view.topics().isEmpty())
  @template.platform.web.empty(
      title = "No roadmap",
      text = "The content folder has no roadmap.yaml. You can still solve problems.",
      action = "See all problems",
      address = "/problems")
  @else
  <p class="lead">${view.summary()} Choose one to see its problems, or start with a <a href="/lessons">lesson</a>.</p>
  @if(view.next().isPresent())@template.platform.practice.next(next = view.next().get(), size = "low")@endif
  <div class="folds guide topic-rows">
    @for(var standing : java.util.List.of(TopicStatus.BEGUN, TopicStatus.READY, TopicStatus.LATER, TopicStatus.DONE))
    !{var topics = view.those(standing);}
    @if(!topics.isEmpty())@template.platform.web.fold(
        title = standing.label(),
        note = HumanFormat.count(topics.size(), "topic", "topics"),
        open = view.isOpen(standing),
        content = @`<ul class="tasks">
      @for(var topic : topics)
      <li class="${topic.id().equals(view.current()) ? "now" : standing.id()}">
        <a href="${topic.address()}" aria-label="${topic.spokenRow()}">${standing.svg()}<span class="name">${topic.name()}</span>
          <small>@if(!topic.importance().isEmpty())<b>${topic.importance()}</b> @endif${standing == TopicStatus.LATER ? "Builds on " + topic.needs() + "." : topic.sentence()}</small>
          @if(topic.solved() > 0)<progress max="${topic.total()}" value="${topic.solved()}" aria-hidden="true"></progress>@endif<span class="time">${topic.tally()}</span></a>
      </li>
      @endfor
    </ul>`)@endif
    @endfor
  </div>
  @if(view.topics().stream().anyMatch(topic -> !topic.importance().isEmpty()))<p><small>How often a topic is asked is an estimate for backend interviews, not a count.</small></p>@endif
  @endif
  <div class="folds guide">
    @if(!view.topics().isEmpty())<div class="wide-only">@template.platform.web.fold(title = "How topics build on each other", content = @`
    <figure class="roadmap inside">
      <ul class="legend" aria-label="Legend">@for(var standing : TopicStatus.values())<li class="${standing.id()}">${standing.svg()}${standing.label()}</li>@endfor</ul>
      @template.study.guide.drawn(drawn = view.drawn().get(), current = view.current())
    </figure>`)</div>@endif
    @template.platform.web.fold(title = "By category and difficulty", content = @`<div class="inside">@template.study.guide.bars(bars = view.bars())</div>`)
  </div>
</div>
`)
