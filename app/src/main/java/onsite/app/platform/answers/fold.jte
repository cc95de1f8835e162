@param String title
@param gg.jte.Content content
@param String id = null
@param boolean open = false
@template.platform.html.fold(title = title, id = id, open = open, content = @`<div class="inside">${content}</div>`)
