@import onsite.app.platform.html.Icons
@param onsite.app.interview.room.RoundInProgressView view
@template.platform.context.room-head(
    title = view.title(),
    coding = view.isCoding(),
    controls = @`@template.interview.room.controls(view = view)`,
    stages = @`
      @if(view.hasOutline())
        @template.interview.mock.stages(timer = view.timer())
      @else
        <span class="space"></span>
      @endif
      @if(view.hasOutline() && !view.round().paused() && view.timer().hasNextStage())
        <form method="post" action="${view.address()}/stage" data-parts="session-head talk-log" data-focus="own-question">
          <input type="hidden" name="item" value="${view.round().item()}">
          <button aria-label="Next stage" title="Next stage"><span class="wide-only">Next stage</span>${Icons.of("arrow-right")}</button>
        </form>
      @endif
    `)
