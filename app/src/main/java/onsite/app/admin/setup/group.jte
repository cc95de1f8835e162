@import onsite.app.platform.web.Role
@import onsite.app.platform.command.Version
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.admin.setup.SetupView.Page view
!{var machine = view.machine();}
!{boolean manages = chrome.visitor().is(Role.ADMINISTRATOR);}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <p class="trail"><a href="/account">Your account</a></p>
  <h1>${machine.headline(chrome.isolated())}</h1>
  <p class="lead">If something is missing, tell whoever runs this server.</p>
  <ul class="tasks checked">
    @template.admin.setup.check(
        works = chrome.isolated(),
        name = "Sandbox",
        state = chrome.isolated() ? "No network or access to files" : "Missing",
        remarks = manages ? machine.here().warnings() : java.util.List.of())
    @for(var tool : machine.here().toolchains())
    @template.admin.setup.check(
        works = tool.works(),
        name = tool.language().label(),
        state = tool.version().orElse("Missing"),
        remarks = manages ? onsite.app.admin.setup.SetupView.remarks(tool) : java.util.List.of())
    @endfor
    @template.admin.setup.check(
        id = "content",
        works = machine.broken().isEmpty(),
        name = "Content",
        state = machine.content(),
        remarks = manages ? machine.broken().stream().map(Object::toString).toList() : java.util.List.of())
    @for(var row : view.models().rows())
    @template.admin.setup.check(
        works = row.installed(),
        name = row.name(),
        state = row.installed() ? "Installed" : "Missing",
        remarks = java.util.List.of(row.about()))
    @endfor
  </ul>
  @template.platform.modelclient.offer-slot(stays = true)
  <p><a href="/trash">Trash</a> · <a href="/erase">Erase data</a></p>
  <p class="muted" id="version">Onsite ${Version.number()}, commit ${Version.commit()}</p>
</div>
`)
