@import onsite.app.platform.search.SearchExcerpt
@param SearchExcerpt excerpt
@for(var piece : excerpt.pieces())@if(piece.found())<mark>${piece.text()}</mark>@else${piece.text()}@endif@endfor
