package solution

func reverseBits(n int) int {
	bits := uint32(n) // exactly 32 bits, so that shifting left drops the upper half
	bits = bits>>16 | bits<<16
	bits = (bits>>8)&0x00FF_00FF | (bits&0x00FF_00FF)<<8
	bits = (bits>>4)&0x0F0F_0F0F | (bits&0x0F0F_0F0F)<<4
	bits = (bits>>2)&0x3333_3333 | (bits&0x3333_3333)<<2
	bits = (bits>>1)&0x5555_5555 | (bits&0x5555_5555)<<1
	return int(bits)
}
