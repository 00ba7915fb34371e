// Package labrpc is a stand-in for a course's RPC package. It has only the names that the recorder relies on.
package labrpc

import (
	"reflect"
	"strings"
	"sync"
)

type reqMsg struct {
	method      string
	args, reply interface{}
}

type Network struct {
	sync.Mutex
	done      chan struct{}
	isEnabled map[interface{}]bool
	receivers map[interface{}]interface{}
}

type ClientEnd struct {
	endname interface{}
	done    chan struct{}
	network *Network
	to      int
}

func NewNetwork() *Network {
	return &Network{done: make(chan struct{}), isEnabled: map[interface{}]bool{}, receivers: map[interface{}]interface{}{}}
}

func (n *Network) NewEnd(name string, to int) *ClientEnd {
	return &ClientEnd{name, n.done, n, to}
}

func (n *Network) Enable(name interface{}, isEnabled bool) {
	n.Lock()
	defer n.Unlock()
	n.isEnabled[name] = isEnabled
}

func (n *Network) Serve(id int, receiver interface{}) {
	n.Lock()
	defer n.Unlock()
	n.receivers[id] = receiver
}

func (n *Network) DeleteServer(id interface{}) {
	n.Serve(id.(int), nil)
}

func (n *Network) Cleanup() {
	close(n.done)
}

func (e *ClientEnd) receiver() interface{} {
	e.network.Lock()
	defer e.network.Unlock()
	if !e.network.isEnabled[e.endname] {
		return nil
	}
	return e.network.receivers[e.to]
}

func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	receiver, handled := e.receiver(), make(chan bool)
	if receiver == nil {
		return false
	}
	go deliver(reqMsg{method: method, args: args, reply: reply}, reflect.ValueOf(receiver), handled)
	return <-handled && e.receiver() == receiver
}

func deliver(req reqMsg, receiver reflect.Value, handled chan bool) {
	handler, _ := receiver.Type().MethodByName(strings.TrimPrefix(req.method, "Raft."))
	args, reply := reflect.ValueOf(req.args), reflect.ValueOf(req.reply)
	handler.Func.Call([]reflect.Value{receiver, args, reply})
	handled <- true
}
