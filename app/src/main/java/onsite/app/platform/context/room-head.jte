<%-- The header of every room: its name, its stages, and its clock with the buttons. --%>
@import gg.jte.Content
@import onsite.app.platform.html.Icons
@param String title
@param Content stages
@param Content controls
@param boolean coding = false
<header class="top" id="session-head" data-coding="${coding ? "true" : null}">
  <h1 class="brand">${Icons.of("circle-check")}<span>${title}</span></h1>
  ${stages}
  ${controls}
</header>
