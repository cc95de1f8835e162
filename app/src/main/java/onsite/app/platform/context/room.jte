<%-- The room of an exercise with a page of its own. In a mock round, it has the round's clock. --%>
@import gg.jte.Content
@import java.util.Optional
@import onsite.app.platform.context.RoundPanel
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param String script
@param String title
@param Optional<RoundPanel> panel
@param Content stages
@param Content controlsOutsideRound
@param Content content
@param boolean hasOwnEnding = false
!{Content controls = panel.isPresent() ? @`${panel.get().controls()}` : controlsOutsideRound;}
@template.platform.web.layout(
    chrome = chrome,
    script = script,
    top = @`@template.platform.context.room-head(title = title, stages = stages, controls = controls)`,
    content = @`
      @template.platform.answers.bar(chrome = chrome, round = panel.map(RoundPanel::round).orElse(""))
      ${content}
      @if(panel.isPresent() && !hasOwnEnding)${panel.get().ending()}@endif
    `)
