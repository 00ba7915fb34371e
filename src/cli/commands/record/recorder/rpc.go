package raftarium

import "strings"

// An RPC is nil if it isn't recorded.
type RPC struct {
	id          int
	sender      *Server
	receiver    *Server
	hasReturned bool
}

// Send is called at the start of ClientEnd.Call.
func Send(endName interface{}, method string, args interface{}) *RPC {
	fields, goroutine := formatValue(args), goroutineID()
	mu.Lock()
	defer mu.Unlock()
	if current == nil || current.links[endName] == nil || !current.links[endName].from.isRecorded() {
		return nil
	}
	link := current.links[endName]
	current.rpcCount++
	delete(current.handling, goroutine)
	rpc := &RPC{id: current.rpcCount, sender: link.from}
	name := method[strings.LastIndex(method, ".")+1:]
	link.from.printEvent("send", `,"rpc":%d,"to":%d,"method":%s,"args":%s`, rpc.id, link.to, quote(name), fields)
	return rpc
}

// Receive is called before the handler, in its goroutine.
func (rpc *RPC) Receive(raft interface{}) {
	goroutine := goroutineID()
	mu.Lock()
	defer mu.Unlock()
	if receiver := ownerOf(raft); rpc != nil && receiver.isRecorded() {
		rpc.receiver = receiver
		current.handling[goroutine] = rpc
		receiver.printEvent("receive", `,"rpc":%d`, rpc.id)
	}
}

// Reply is called after the handler.
func (rpc *RPC) Reply(reply interface{}) {
	fields, goroutine := formatValue(reply), goroutineID()
	mu.Lock()
	defer mu.Unlock()
	if rpc != nil && rpc.receiver.isRecorded() {
		delete(current.handling, goroutine)
		rpc.receiver.printEvent("reply", `,"rpc":%d,"reply":%s`, rpc.id, fields)
	}
}

// Return is called at the end of ClientEnd.Call, with its result.
func (rpc *RPC) Return(hasSucceeded bool) {
	goroutine := goroutineID()
	mu.Lock()
	defer mu.Unlock()
	if rpc == nil || !rpc.sender.isRecorded() {
		return
	}
	if !hasSucceeded {
		rpc.sender.printEvent("lost", `,"rpc":%d`, rpc.id)
		return
	}
	rpc.hasReturned = true
	current.handling[goroutine] = rpc
	rpc.sender.printEvent("return", `,"rpc":%d`, rpc.id)
}

// takeHandledRPC returns the RPC whose request or reply the goroutine is handling, or nil. A reply counts only until
// the goroutine first unlocks the mutex, because it may do other work afterward.
func (c *cluster) takeHandledRPC(goroutine int) *RPC {
	rpc := c.handling[goroutine]
	if rpc != nil && rpc.hasReturned {
		delete(c.handling, goroutine)
	}
	return rpc
}
