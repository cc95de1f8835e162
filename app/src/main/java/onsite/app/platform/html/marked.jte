@import onsite.app.platform.html.HighlightedDiff
@param HighlightedDiff value
@param String side
@for(var piece : value.pieces())@if(piece.differs() && side.equals("expected"))<ins>${piece.text()}</ins>@elseif(piece.differs())<del>${piece.text()}</del>@else${piece.text()}@endif@endfor
